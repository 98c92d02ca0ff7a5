import type { ImportReport } from "~/platform/api/types/vpn";
import { dialogOf, emptyTest as test, expect } from "~/test/app";

const PLAN: ImportReport = {
  name: "marzban",
  planned: true,
  started: true,
  urls: [],
  files: [],
  totals: { asTheyAre: 1, changed: 0, incomplete: 0, created: 1, updated: 0, refused: 0 },
  notes: [],
  inbounds: [],
  users: [],
};

// A simulated master has no importer. `e2e/real/import.spec.ts` uses the real one.
test("only the plan that is shown can be imported", async ({ page, enter, network }) => {
  let finishPlan: ((answer: Response) => void) | undefined;
  network.answer = async (path, init) => {
    if (!path.includes("/imports/")) {
      return network.api(path, init);
    }
    return (init?.method ?? "GET") === "GET"
      ? new Promise((resolve) => (finishPlan = resolve))
      : new Response(null, { status: 204 });
  };
  await enter("/clusters/self/panels?dialog=import-panel");
  await page.getByLabel("Files").setInputFiles([new File(["x"], "db.sqlite3")]);
  await page.getByRole("button", { name: "Show the plan" }).click();
  await expect(dialogOf(page)).toContainText("Reading the database");
  await page.getByText("More").click();
  await page.getByLabel("Name").fill("unplanned");
  finishPlan?.(Response.json({ running: false, report: PLAN }));

  network.refuseOnce("POST", "/v1/clusters/self/imports/", 504, { code: "unknown" });
  await dialogOf(page).getByRole("button", { name: "Import", exact: true }).click();
  await expect(page.getByRole("button", { name: "Ask again" })).toBeVisible();
  expect(network.bodies("POST").slice(-2)).toMatchObject([
    { name: "marzban", apply: false },
    { name: "marzban", apply: true },
  ]);

  await page.getByRole("button", { name: "Back" }).click();
  await expect(page.getByRole("button", { name: "Show the plan" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Ask again" })).toBeHidden();
});
