import { dialogOf, expect, test } from "~/test/app";
import { idOf } from "../../simulated/cluster";

test("the bell counts a problem for as long as its cause lasts", async ({
  page,
  enter,
  cluster,
}) => {
  const bell = (name: string) =>
    page.getByRole("button", { name: `Notifications, ${name}`, exact: true });
  await enter("/clusters/self/plans");
  await bell("1 problem").click();
  await expect(
    dialogOf(page).getByRole("link", { name: "Inbound 'Warsaw' is not serving." }),
  ).toBeVisible();
  await page.keyboard.press("Escape");

  for (let round = 0; round < 2; round += 1) {
    await cluster.lose("ams-2");
    await expect(bell("2 problems")).toBeVisible();
    await cluster.play(`on ${idOf("ams-2")}`);
    await expect(bell("1 problem")).toBeVisible();
  }

  await bell("1 problem").click();
  await expect(dialogOf(page)).toContainText(/Node 'ams-2' is lost[^']* 2 times/);
  await dialogOf(page).getByRole("link", { name: "Inbound 'Warsaw' is not serving." }).click();
  await expect(page).toHaveURL(/inspect=inbound/);
  await expect(dialogOf(page)).toBeHidden();
});
