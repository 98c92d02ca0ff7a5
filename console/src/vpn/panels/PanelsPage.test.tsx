import { expect, row, test } from "~/test/app";

test("imported subscription URLs are retired, and their panel is switched off and deleted", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/routes");
  await cluster.api("POST", "panels", { name: "old", software: "xui" });
  await cluster.api("POST", "users/zoe-old:import", {
    panel: "old",
    id: "1",
    link: { token: "zoe" },
  });
  const open = async (name: string) => {
    await page.getByRole("button", { name: "Actions for old" }).click();
    await page.getByRole("menuitem", { name }).click();
  };
  await page.getByRole("link", { name: "Panels" }).click();
  await expect(row(page, "old")).toContainText("0 of 1 in use");
  await open("Retire imported subscription URLs…");
  await page.getByRole("button", { name: "Preview" }).click();
  await page.getByRole("button", { name: "Change 1 user" }).click();
  await expect(row(page, "old")).toContainText("None leftNone left");
  await open("Edit…");
  await page.getByRole("switch", { name: "Answer imported subscription URLs" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(row(page, "old")).toContainText("Switched off");
  await open("Delete…");
  await page.getByRole("button", { name: "Delete panel" }).click();
  await expect(page.getByText("No imported panel yet")).toBeVisible();
});
