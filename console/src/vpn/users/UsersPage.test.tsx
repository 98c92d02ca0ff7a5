import { describe } from "vitest";
import { choose, dialogOf, edit, expect, row, test } from "~/test/app";

const PAGE = "/clusters/self/users";

test("errors are shown beside their fields", async ({ page, enter }) => {
  await enter(`${PAGE}?dialog=new-user`);
  await page.getByLabel("Name").fill("chen.wei");
  await page.getByLabel("Data limit", { exact: true }).fill("plenty");
  await page.getByRole("button", { name: "Create user" }).click();
  await expect(page.getByText("An amount like 50 GB")).toBeVisible();
  await page.getByLabel("Data limit", { exact: true }).fill("");
  await page.getByRole("button", { name: "Create user" }).click();
  await expect(page.getByLabel("Name")).toHaveAccessibleDescription(/Choose another name/);
});

test("an edit sends only what was changed", async ({ page, enter, network }) => {
  await enter(`${PAGE}?q=amelie`);
  await edit(page, "amelie.laurent");
  await page.getByLabel("Data limit", { exact: true }).fill("1.5 TB");
  await page.getByRole("button", { name: "Save" }).click();
  expect(network.bodies("PATCH")).toEqual([{ dataLimitBytes: 1.5e12 }]);
  await expect(row(page, "amelie.laurent")).toContainText("of 1.5 TB");
});

test("a limited user is reset, disabled, enabled, deleted and restored", async ({
  page,
  enter,
}) => {
  await enter(`${PAGE}?q=farid`);
  const farid = row(page, "farid.rahimi");
  const act = async (name: string) => {
    await farid.getByRole("button", { name: "Actions for farid.rahimi" }).click();
    await page.getByRole("menuitem", { name }).click();
  };
  await expect(farid).toContainText("Limited");
  await act("Reset usage to 0");
  await page.getByRole("dialog").getByRole("button", { name: "Reset usage", exact: true }).click();
  await expect(farid).toContainText("Active");
  await act("Disable: cut off at once");
  await expect(farid).toContainText("Disabled");
  await act("Enable");
  await expect(farid).toContainText("Active");
  await act("Delete");
  await expect(page.getByText("No users match")).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(farid).toContainText("Active");
});

test("a deletion's late answer does not reopen the user", async ({ page, enter, network }) => {
  const held: (() => void)[] = [];
  network.answer = async (path, init) => {
    const answer = await network.api(path, init);
    if (init?.method === "DELETE") {
      await new Promise<void>((resolve) => held.push(resolve));
    }
    return answer;
  };
  await enter(`${PAGE}/chen.wei`);
  await page.getByRole("button", { name: "Actions for chen.wei" }).click();
  await page.getByRole("menuitem", { name: "Delete" }).click();
  await expect(row(page, "amelie.laurent")).toBeVisible();
  held.forEach((release) => release());
  await expect(page.getByText("chen.wei is in the trash")).toBeVisible();
  expect(location.pathname).toBe(PAGE);
});

test("revoking gives another subscription URL", async ({ page, enter }) => {
  await enter(`${PAGE}?q=amelie`);
  await page
    .getByRole("button", { name: "Subscription URL and QR code of amelie.laurent" })
    .click();
  const link = dialogOf(page).locator("code").filter({ hasText: "/sub/" });
  const before = await link.textContent();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Actions for amelie.laurent" }).click();
  await page.getByRole("menuitem", { name: "Revoke the credentials…" }).click();
  await page.getByRole("button", { name: "Revoke and make new ones" }).click();
  await expect(page.getByRole("heading", { name: "Subscription of amelie.laurent" })).toBeVisible();
  await expect(link).not.toHaveText(before);
});

test("a bulk change is previewed, and spares a user who has changed since", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.api("POST", "users:bulk", {
    action: "csv",
    csv: "name,expiresAt\nbulk.a,2090-01-01\nbulk.b,2090-02-01",
  });
  await cluster.api("PATCH", "/v1/clusters/self", { timeZone: "America/New_York" });
  await enter(`${PAGE}?q=bulk.`);
  await page.getByLabel("Select all").click();
  await page.getByRole("toolbar").getByRole("button", { name: "Extend…" }).click();
  await page.getByRole("button", { name: "Preview" }).click();
  await expect(dialogOf(page)).toContainText("Expires: 2089-12-31 19:00 → 2090-01-30 19:00");
  await cluster.api("PATCH", "users/bulk.b", { note: "meanwhile" });
  await page.getByRole("button", { name: "Change 2 users" }).click();
  await expect(dialogOf(page)).toContainText("1 of 2 users changed; 1 failed.");
  await page.getByRole("button", { name: "Done" }).click();
  await expect(row(page, "bulk.a")).toContainText("2090-01-30 19:00");
});

test("users are deleted by a filter", async ({ page, enter }) => {
  await enter(`${PAGE}?state=expired`);
  await page.getByRole("button", { name: "Many users" }).click();
  await page.getByRole("menuitem", { name: "Change by filter…" }).click();
  await page.getByLabel("Filter", { exact: true }).fill("status.state=expired");
  await choose(page, "Action", "Delete");
  await page.getByRole("button", { name: "Preview" }).click();
  await page.getByRole("button", { name: "Delete 2 users" }).click();
  await expect(page.getByText("No users match")).toBeVisible();
});

test("the link dialog warns of the certificate and orders one", async ({ page, enter }) => {
  await enter(`${PAGE}?q=amelie`);
  await page
    .getByRole("button", { name: "Subscription URL and QR code of amelie.laurent" })
    .click();
  await page.getByRole("button", { name: "Get a free certificate…" }).click();
  await page.getByLabel("DNS name").fill("vpn.example.org");
  await page.getByLabel("ACME directory").fill("https://127.0.0.1:1/directory");
  await page.getByRole("switch").click();
  await page.getByRole("button", { name: "Order", exact: true }).click();
  await expect(page.getByText("no publicly trusted certificate for vpn.example.org")).toBeVisible();
});

describe("a cluster without users", () => {
  test.override({ seed: "empty" });

  test("says what to do", async ({ page, enter }) => {
    await enter(PAGE);
    await expect(page.getByText("No user yet")).toBeVisible();
  });
});

describe("thousands of users", () => {
  test.override({ seed: "manyUsers" });

  test("are paged, searched, sorted and filtered by the master", async ({
    page,
    enter,
    cluster,
  }) => {
    await cluster.api("PATCH", "users/yara.nassar.9", { enabled: false, note: "Refund in May" });
    await enter(PAGE);
    await expect(page.getByRole("row")).toHaveCount(101);
    await page.getByRole("button", { name: "Show 100 more of 2,400" }).click();
    await expect(page.getByRole("row")).toHaveCount(201);
    await page.getByRole("button", { name: "Name", exact: true }).click();
    await expect(row(page, "yara.nassar.8")).toBeVisible();
    await page.getByRole("button", { name: /^Disabled/ }).click();
    await expect(page.getByRole("row")).toHaveCount(2);
    await page.getByRole("button", { name: /^All/ }).click();
    await page.getByLabel("Search users").fill("may refund");
    await expect(page.getByRole("row")).toHaveCount(2);
    await edit(page, "yara.nassar.9");
    await page.getByLabel("Data limit", { exact: true }).fill("1.5 TB");
    await page.getByRole("button", { name: "Save" }).click();
    await expect(row(page, "yara.nassar.9")).toContainText("of 1.5 TB");
  });

  test("are changed in one operation, also those who are not shown", async ({
    page,
    enter,
    network,
  }) => {
    await enter(`${PAGE}?q=van`);
    await page.getByLabel("Select all").click();
    await expect(page.getByText("120 users chosen")).toBeVisible();
    const one = page.getByRole("checkbox").last();
    await one.click();
    await expect(page.getByText("119 users chosen")).toBeVisible();
    await one.click();
    await page.getByRole("toolbar").getByRole("button", { name: "Disable…" }).click();
    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByRole("button", { name: "Change 120 users" }).click();
    await expect(dialogOf(page)).toContainText("120 of 120 users changed.");
    expect(network.bodies("POST").at(-1)).toMatchObject({ filter: "any~van" });
  });
});
