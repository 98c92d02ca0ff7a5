import { defineConfig } from "@playwright/test";
import { WIDE, chromium } from "./playwright.browser";

const port = Number(process.env["E2E_PORT"] ?? 4180);

// The built console (npm run build) with simulated clusters, in the Chromium of this machine.
export default defineConfig({
  testDir: "e2e",
  testIgnore: "real/**",
  outputDir: "target/e2e",
  reporter: [["list"], ["junit", { outputFile: "target/e2e.xml" }]],
  workers: 1,
  timeout: 300_000,
  expect: { timeout: 60_000 },
  use: {
    baseURL: `http://localhost:${port}`,
    actionTimeout: 60_000,
    viewport: WIDE,
    reducedMotion: "reduce",
    launchOptions: chromium,
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --mode simulated --port ${port} --strictPort`,
    url: `http://localhost:${port}/`,
    timeout: 180_000,
    reuseExistingServer: false,
  },
});
