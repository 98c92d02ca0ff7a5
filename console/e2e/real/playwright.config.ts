import { defineConfig } from "@playwright/test";
import { WIDE, chromium } from "../../playwright.browser";
import { requireEnv } from "./environment";

const target = process.env["COVEY_TEST_RESULTS"] ?? "../../target/real";

// Tests against a running cluster. Each file has a Java test in e2e that starts both.
export default defineConfig({
  testDir: ".",
  outputDir: `${target}/traces`,
  reporter: [["list"], ["json", { outputFile: `${target}/report.json` }]],
  workers: 1,
  timeout: 300_000,
  expect: { timeout: 60_000 },
  use: {
    baseURL: requireEnv("COVEY_URL"),
    actionTimeout: 60_000,
    viewport: WIDE,
    reducedMotion: "reduce",
    // The cluster's certificates come from its own CA.
    ignoreHTTPSErrors: true,
    // Tracing costs processor time in every run; `--trace on` turns it on.
    screenshot: "only-on-failure",
    launchOptions: chromium,
  },
});
