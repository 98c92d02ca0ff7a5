import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { check } from "../axe";
import { requireEnv } from "./environment";

// PanelMoveTest starts an empty cluster, and afterwards uses the imported URLs and share links.
const sample = (name: string) => readFileSync(`${requireEnv("COVEY_SAMPLE")}/${name}`, "utf8");
const file = (name: string, text: string) => ({
  name,
  mimeType: "text/plain",
  buffer: Buffer.from(text),
});

test("a panel is uploaded, planned and imported", async ({ page }, info) => {
  await page.goto("/clusters/self/panels");
  await page.getByLabel("Administrator").fill("admin");
  await page.getByLabel("Password").fill(requireEnv("COVEY_PASSWORD"));
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("button", { name: "Import a panel" }).first().click();
  const dialog = page.getByRole("dialog");

  await dialog
    .getByLabel("Files")
    .setInputFiles(`${requireEnv("COVEY_SAMPLE")}/../3x-ui-v2/x-ui.db`);
  await dialog.getByRole("button", { name: "Show the plan" }).click();
  await expect(dialog).toContainText("a database of 3x-ui, not of marzban");
  await page.screenshot({ path: info.outputPath("import-files.png") });

  const tls = "UVICORN_SSL_CERTFILE=/certs/fullchain.pem\nUVICORN_SSL_KEYFILE=/certs/key.pem\n";
  await dialog.getByLabel("Files").setInputFiles([
    // Long enough to be sent in two parts.
    file("dump.sql", sample("dump.sql").replace("USE ", `${"\n".repeat(240_000)}USE `)),
    file("xray_config.json", sample("xray_config.json")),
    file(".env", tls + sample("env.txt")),
    file("fullchain.pem", requireEnv("COVEY_CERTIFICATE")),
    file("key.pem", requireEnv("COVEY_KEY")),
  ]);
  await dialog.getByRole("button", { name: "Show the plan" }).click();
  await expect(dialog).toContainText("43 new, 0 updated, 0 refused");
  await page.screenshot({ path: info.outputPath("import-plan.png") });
  await dialog.getByText("43 users", { exact: true }).click();
  await dialog.getByLabel("Find a user").fill("next_");
  await expect(dialog.getByRole("listitem").last()).toContainText("next_plan: new. The next plan");
  await check(page, "plan of an import");

  await dialog.getByRole("button", { name: "Import", exact: true }).click();
  await expect(dialog).toContainText("Imported marzban");
  await expect(dialog).toContainText("43 new");
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("main")).toContainText("panel.example.com:8000");
});
