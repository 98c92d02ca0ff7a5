import { ACCOUNT } from "../../../simulated/cluster";
import { type Page, dialogOf, expect, emptyTest as test } from "~/test/app";

const PAGE = "/clusters/self/trash";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test("entries appear, are found, restored under another name and erased", async ({
  page,
  enter,
  cluster,
}) => {
  await enter(PAGE);
  await expect(page.getByText("What you delete appears here")).toBeVisible();
  for (const name of ["anna", "ben", "carl", "dora"]) {
    await cluster.api("POST", "users", { name });
    await cluster.api("DELETE", `users/${name}`);
  }
  await cluster.api("POST", "users", { name: "ben" });
  await expect(page.getByRole("row", { name: "anna" })).toContainText(/User.*Deleted/);

  await button(page, "Restore anna").click();
  await expect(page.getByText("anna is restored")).toBeVisible();
  await button(page, "Restore ben").click();
  await page.getByLabel("New name").fill("benno");
  await button(page, "Restore").click();
  await expect(page.getByText("benno is restored")).toBeVisible();

  await page.getByLabel("Search the trash").fill("carl");
  await expect(button(page, "Erase dora")).toHaveCount(0);
  await button(page, "Erase carl").click();
  await button(page, "Erase forever").click();
  await expect(dialogOf(page)).toContainText("Type “forever”.");
  await page.getByLabel("to confirm").fill("forever");
  await button(page, "Erase forever").click();
  await expect(page.getByText("Nothing in the trash fits")).toBeVisible();

  await button(page, "Empty the trash…").click();
  await expect(dialogOf(page)).toContainText("This erases 1 entry.");
  await page.getByLabel("to confirm").fill("forever");
  await button(page, "Erase forever").click();
  await expect(page.getByText("What you delete appears here")).toBeVisible();
});

test("a reseller restores only their own users, and erases none", async ({ page, cluster }) => {
  await cluster.api("POST", "/v1/admins", {
    name: "rita",
    password: ACCOUNT.password,
    role: "reseller",
  });
  await cluster.api("POST", "users", { name: "own", owner: "rita" });
  await cluster.api("POST", "users", { name: "other" });
  await cluster.api("DELETE", "users/own");
  await cluster.api("DELETE", "users/other");
  await page.goto(PAGE);
  await page.getByLabel("Administrator").fill("rita");
  await page.getByLabel("Password").fill(ACCOUNT.password);
  await page.keyboard.press("Enter");
  await expect(button(page, "Erase own")).toHaveAccessibleDescription(/Your role is reseller/);
  await expect(button(page, "Restore other")).toHaveCount(0);
  await button(page, "Restore own").click();
  await expect(page.getByText("own is restored")).toBeVisible();
});
