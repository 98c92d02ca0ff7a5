import { emptyTest as test, expect, test as usualTest } from "~/test/app";

usualTest(
  "an upgrade starts with the planned version and blocks a second one",
  async ({ page, enter }) => {
    await enter("/settings/upgrade");
    await page.getByLabel("Source").fill("/srv/covey");
    await page.getByRole("button", { name: "Plan the upgrade" }).click();
    await expect(page.getByText(/order: ams-1, hel-1, .*fra-2, .*fra-1\./)).toBeVisible();
    await page.getByRole("button", { name: "Start", exact: true }).click();
    await expect(page.getByText("Upgrade to 0.4.0: running.")).toBeVisible();
    await expect(page.getByRole("button", { name: "Plan a rollback" })).toHaveAttribute(
      "aria-disabled",
      "true",
    );
  },
);

test("a refused plan cannot start", async ({ page, enter }) => {
  await enter("/settings/upgrade");
  await page.getByRole("button", { name: "Plan a rollback" }).click();
  await expect(page.getByRole("button", { name: "Start", exact: true })).toHaveAttribute(
    "aria-disabled",
    "true",
  );
});

test("the feature level is raised only after a warning", async ({ page, enter, cluster }) => {
  await cluster.control("lower-feature-level");
  await enter("/settings/upgrade");
  await page.getByRole("button", { name: "Enable new features" }).click();
  await expect(page.getByText("This cannot be undone.")).toBeVisible();
  await page.getByRole("button", { name: "Raise the feature level" }).click();
  await expect(page.getByText("All features are enabled.")).toBeVisible();
});
