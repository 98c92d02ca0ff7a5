import { expect, row, test } from "./test";

test("after a break the page goes on where it was", async ({ page, enter, bend }) => {
  await enter("/");
  // They are counted once all is there; before that there is nothing to go on from.
  await expect(page.getByText(/^\d+ clusters$/)).toBeVisible();
  await page.getByRole("link", { name: /^Routes/ }).click();
  const resumed = page.waitForRequest(
    (r) => r.url().includes("/watch") && r.headers()["last-event-id"] !== undefined,
  );
  await bend({ cut: true });
  await resumed;
  await bend({ rename: ["routes", "Europe", "Old World"] });
  await expect(row(page, "Old World")).toBeVisible();
});
