import { expect, test } from "~/test/harness";

test("an unreachable linked cluster needs attention", async ({ page, enter }) => {
  await enter("/");
  await expect(page.getByRole("link", { name: "Cluster oslo is unreachable" })).toBeVisible();
  await expect(page.getByRole("link", { name: /Cluster (borealis|testbed)/ })).toHaveCount(0);
});
