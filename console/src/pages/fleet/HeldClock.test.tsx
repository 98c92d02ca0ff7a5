import { dialogOf, expect, test } from "~/test/harness";

test("a held clock offers to set cluster time and shows the effect", async ({
  page,
  enter,
  bend,
}) => {
  await bend({ clockHeld: true });
  await enter("/");
  await page.getByRole("button", { name: "Set cluster time" }).click();
  await expect(dialogOf(page)).toContainText("Users who can connect again: 12");
  await dialogOf(page).getByRole("button", { name: "Set cluster time" }).click();
  await expect(page.getByText("Cluster time is set")).toBeVisible();
  await expect(page.getByRole("button", { name: "Set cluster time" })).toHaveCount(0);
});
