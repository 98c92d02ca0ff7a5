import { dialogOf, expect, test } from "~/test/app";
import { idOf } from "../../../simulated/cluster";

test("a held clock offers to set cluster time and shows the effect", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.play(`step ${idOf("fra-1")} -1d`);
  await cluster.advance(2000);
  await enter("/");
  await page.getByRole("button", { name: "Set cluster time" }).click();
  await expect(dialogOf(page)).toContainText("Users who can connect again: 2");
  await dialogOf(page).getByRole("button", { name: "Set cluster time" }).click();
  await expect(page.getByText("Cluster time is set")).toBeVisible();
  await expect(page.getByRole("button", { name: "Set cluster time" })).toHaveCount(0);
});
