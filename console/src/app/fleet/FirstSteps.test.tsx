import { dialogOf, emptyTest as test, expect, testWith } from "~/test/app";

test("first steps follow the cluster's state, and stay hidden", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/");
  const steps = page.getByRole("region", { name: "First steps" });
  await steps.getByRole("link", { name: "Open an inbound" }).click();
  await expect(dialogOf(page)).toContainText("New inbound");
  await page.keyboard.press("Escape");
  await expect(steps).not.toContainText("done");
  await cluster.api("POST", "users", { name: "anna" });
  await expect(steps).toContainText("Add a user: done");

  await steps.getByRole("button", { name: "Hide" }).click();
  await enter("/");
  await expect(page.getByText("1 cluster")).toBeVisible();
  await expect(steps).toBeHidden();
});

testWith("busy")(
  "a cluster that serves has only the steps against failures left",
  async ({ page, enter }) => {
    await enter("/");
    const steps = page.getByRole("region", { name: "First steps" });
    await expect(steps).toContainText("Connect three masters: done");
    await expect(steps.getByRole("link")).toHaveCount(2);
  },
);

testWith("viewer")("a viewer gets no first steps", async ({ page, enter }) => {
  await enter("/");
  await expect(page.getByRole("link", { name: "Inbound 'Warsaw' is not serving." })).toBeVisible();
  await expect(page.getByText("First steps")).toBeHidden();
});
