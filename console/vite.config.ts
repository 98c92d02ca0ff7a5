import { fileURLToPath } from "node:url";
import react from "@vitejs/plugin-react";
import type { Plugin } from "vite";
import { defineConfig } from "vitest/config";
import { simulatedApi } from "./simulated/plugin.ts";

// What every page needs comes as one file.
const FIRST = new RegExp(
  "node_modules.(react|react-dom|scheduler|react-router|use-sync-external-store|" +
    "@tanstack.(query-core|react-query)).",
);

// `--mode simulated` serves simulated clusters beside the console; else /v1 goes to a real master.
export default defineConfig(({ mode }) => ({
  plugins: [react(), withoutH264(), mode === "simulated" ? simulatedApi() : null],
  resolve: { alias: { "~": fileURLToPath(new URL("./src", import.meta.url)) } },
  build: {
    target: "es2022",
    // Nothing inline: the server's policy is default-src 'self', which refuses data: URLs too.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    manifest: true,
    // noVNC's licence, like the others, must accompany the bundle.
    license: { fileName: "licenses.txt" },
    rolldownOptions: {
      output: {
        codeSplitting: {
          groups: [{ name: "react", test: FIRST }],
        },
      },
    },
  },
  server: {
    port: 5173,
    proxy: mode === "simulated" ? undefined : { "/v1": { target: master(), secure: false } },
  },
  preview: { port: 4173 },
  test: {
    // One worker loads the modules once for all files: loading costs more than most tests do.
    maxWorkers: 1,
    isolate: false,
    // A larger young generation needs fewer garbage collections.
    execArgv: ["--max-semi-space-size=128"],
    testTimeout: 240_000,
    hookTimeout: 240_000,
    reporters: ["default", ["junit", { outputFile: "target/unit.xml" }]],
    css: { include: [], modules: { classNameStrategy: "non-scoped" } },
    projects: [
      { extends: true, test: { name: "unit", include: ["src/**/*.test.ts"] } },
      {
        extends: true,
        // React's development build takes much longer to render.
        oxc: { jsx: { development: false } },
        test: {
          name: "component",
          include: ["src/**/*.test.tsx"],
          environment: "happy-dom",
          env: { NODE_ENV: "production" },
          globalSetup: ["src/test/globalSetup.ts"],
          setupFiles: ["src/test/setup.ts"],
        },
      },
    ],
  },
}));

function master(): string {
  return process.env["COVEY_SERVER"] ?? "https://127.0.0.1:8443";
}

/**
 * Removes noVNC's probe for H.264, which QEMU does not send. With its top-level await in the build,
 * the bundler stops merging small chunks, and the first page needs many more requests.
 */
function withoutH264(): Plugin {
  return {
    name: "novnc-without-h264",
    transform: {
      filter: { id: /novnc.core.util.browser\.js$/ },
      handler: (code) => code.replace("await _checkWebCodecsH264DecodeSupport()", "false"),
    },
  };
}
