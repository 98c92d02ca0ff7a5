import { emptyTest as test, expect } from "~/test/app";

test("an unused group is folded until its page shows, and a choice is kept", async ({
  page,
  enter,
}) => {
  const link = (name: string) =>
    page.getByRole("navigation", { name: "Main" }).getByRole("link", { name });
  await enter("/clusters/self/plans");
  await expect(link("Inbounds")).toBeVisible();
  await expect(link("Images")).toBeHidden();
  await page.getByRole("button", { name: "VPN" }).click();

  // Where images were before they got a page.
  await enter("/settings/instances");
  await expect(link("Images")).toHaveAttribute("aria-current", "page");
  await expect(link("Inbounds")).toBeHidden();
});
