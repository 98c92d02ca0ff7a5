import { expect, row, test } from "./app";

test("the event stream resumes after a disconnect", async ({ page, enter, cluster }) => {
  await enter("/");
  // The count appears after the first sync. Before that, the stream has no position to resume from.
  await expect(page.getByText(/^\d+ clusters$/)).toBeVisible();
  await page.getByRole("link", { name: /^Routes/ }).click();
  const resumed = page.waitForRequest(
    (r) => r.url().includes("/watch") && r.headers()["last-event-id"] !== undefined,
  );
  await cluster.cutStreams();
  await resumed;
  await cluster.api("PATCH", "routes/Europe", { name: "Old World" });
  await expect(row(page, "Old World")).toBeVisible();
});
