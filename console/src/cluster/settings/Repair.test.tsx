import { emptyTest as test, expect } from "~/test/app";

test("an unreadable row is corrected in a form", async ({ page, enter, cluster }) => {
  const { id } = await cluster.api<{ id: string }>("POST", "users", { name: "anna" });
  const { content } = await cluster.control<{ content: string }>("damage", { row: `r/user/${id}` });
  await enter("/settings/repair");
  await page.getByRole("button", { name: "Correct…" }).click();
  await expect(page.getByLabel("Content")).toHaveValue("damaged");
  await page.getByLabel("Content").fill(content);
  await page.getByRole("button", { name: "Replace the row" }).click();
  await expect(page.getByText("No row is unreadable.")).toBeVisible();
});

test("an unreadable row is deleted only after a warning", async ({ page, enter, cluster }) => {
  const { id } = await cluster.api<{ id: string }>("POST", "users", { name: "anna" });
  await cluster.control("damage", { row: `r/user/${id}` });
  await enter("/settings/repair");
  await page.getByRole("button", { name: "Delete…" }).click();
  await page.getByRole("button", { name: "Accept the loss" }).click();
  await expect(page.getByText("No row is unreadable.")).toBeVisible();
});

test("every page says that lists may be incomplete", async ({ page, enter, cluster }) => {
  const { id } = await cluster.api<{ id: string }>("POST", "users", { name: "anna" });
  await cluster.control("damage", { row: `r/user/${id}` });
  await enter("/clusters/self/users");
  await cluster.advance(10_000);
  await expect(page.getByText("Lists may be incomplete.")).toBeVisible();
});
