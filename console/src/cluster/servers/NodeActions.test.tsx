import { type Page, dialogOf, expect, test } from "~/test/app";
import { idOf } from "../../../simulated/cluster";

const open = (page: Page, name: string) =>
  page.getByRole("button", { name, exact: true }).first().click();

test("a master swap to a worker runs once the code is entered", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self?view=list");
  await open(page, "par-1");
  await page.getByRole("button", { name: "Make this the master…" }).click();
  await expect(dialogOf(page)).toContainText("becomes a worker");
  await page.getByRole("button", { name: "Request the code" }).click();
  await expect(page).toHaveURL(/dialog=operation/);
  const code = dialogOf(page).getByLabel("Code");
  await code.fill("00000000");
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(dialogOf(page)).toContainText("4 more times");
  const operation = new URLSearchParams(location.search).get("dialog")?.split(":")[1];
  const right = await cluster.api<{ code: string }>("GET", `operations/${operation}/code`);
  await code.fill(right.code);
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(dialogOf(page)).toContainText("the code was given");
  await expect(code).toBeHidden();
});

test("a worker's panel says what each operation does to its workloads", async ({ page, enter }) => {
  await enter("/clusters/self?view=list");
  await open(page, "fra-2");
  await expect(page.getByRole("complementary", { name: "Server" })).toContainText(
    "Leaves all subscriptions. Connected users stay.",
  );
});

test("a worker is added to the masters and made a worker again", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.control("prepare-master", { node: idOf("par-1") });
  await enter("/clusters/self?view=list");
  await open(page, "par-1");
  await page.getByRole("button", { name: "Add it to the masters" }).click();
  await expect(page.getByText("par-1 becomes a master").first()).toBeVisible();
  await page.getByRole("button", { name: "Make it a worker…" }).click();
  await expect(dialogOf(page)).toContainText("copy of the database");
  await page.getByRole("button", { name: "Make it a worker", exact: true }).click();
  await expect(page.getByText("par-1 becomes a worker").first()).toBeVisible();
});

test("demoting a master needs confirmation if it lowers fault tolerance", async ({
  page,
  enter,
}) => {
  await enter("/clusters/self?view=list");
  await open(page, "ams-1");
  await page.getByRole("button", { name: "Make it a worker…" }).click();
  const does = dialogOf(page).getByRole("button", { name: "Make it a worker", exact: true });
  await expect(dialogOf(page)).toContainText("it may lose 0 more instead of 1");
  await expect(does).toHaveAttribute("aria-disabled", "true");
  await dialogOf(page).getByRole("switch").click();
  await does.click();
  await expect(page.getByText("ams-1 becomes a worker").first()).toBeVisible();
});

test("a swap disables what it locks, on every page, until it is cancelled", async ({
  page,
  enter,
}) => {
  await enter("/clusters/self?view=list");
  await open(page, "par-1");
  await open(page, "Make this the master…");
  await open(page, "Request the code");
  await expect(page).toHaveURL(/dialog=operation/);
  const operation = location.search;
  const locked = {
    "/clusters/self": ["New route", "New inbound", "Join with a command", "Connect a server"],
    "/clusters/self/inbounds": ["New inbound"],
    "/clusters/self/routes": ["New route"],
    "/clusters/self/routes?dialog=new-route": ["Create route"],
    "/settings/cluster": ["Delete cluster…"],
  };
  for (const [path, names] of Object.entries(locked)) {
    await page.goto(path);
    for (const name of names) {
      await expect(page.getByRole("button", { name }).first()).toHaveAccessibleDescription(
        /master swap/,
      );
    }
  }
  await page.goto("/clusters/self/users");
  await expect(page.getByRole("button", { name: "New user" })).not.toHaveAttribute(
    "aria-disabled",
    "true",
  );
  await page.goto(`/clusters/self${operation}`);
  await open(page, "Cancel the operation");
  await open(page, "Done");
  await expect(page.getByRole("button", { name: "New route" })).not.toHaveAttribute(
    "aria-disabled",
    "true",
  );
});
