import { expect, row, test } from "./test";

test("the event stream resumes after a disconnect", async ({ page, enter, bend }) => {
  await enter("/");
  // The count appears after the first sync. Before that, the stream has no position to resume from.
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
