import { emptyTest as test, expect } from "~/test/app";

const MINE = "[OPTIONS]\nenable: 0\n# mine\n";

test("a draft outlasts a visit to another page, and somebody else's change", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/firewall");
  await page.getByLabel("Configuration").fill(MINE);
  await page.getByRole("link", { name: "Operations", exact: true }).click();
  await cluster.api("PUT", "firewall", { text: "[OPTIONS]\nenable: 0\n# theirs\n" });
  await page.getByRole("link", { name: "Firewall", exact: true }).click();
  await expect(page.getByLabel("Configuration")).toHaveValue(MINE);

  await page.getByRole("button", { name: "Keep my edits" }).click();
  await page.getByRole("button", { name: "Show plan" }).click();
  await expect(page.getByText("Nothing is filtered")).toBeVisible();
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await expect(page.getByRole("button", { name: "Discard edits" })).toBeHidden();
  expect(await cluster.api("GET", "firewall")).toMatchObject({ text: MINE });
});
