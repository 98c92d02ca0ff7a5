import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The Chromium of this machine, as tests start it. */
export const chromium = {
  // The headless shell has the same engine and needs less processor time.
  executablePath:
    process.env["CHROMIUM"] || onPath("chromium-headless-shell") || onPath("chromium"),
  args: [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    // A page lives for seconds: optimizing its code and collecting garbage often do not pay.
    "--js-flags=--max-opt=1 --min-semi-space-size=32 --single-threaded-gc",
  ],
};

export const WIDE = { width: 1440, height: 900 };
export const PHONE = { width: 390, height: 844 };

function onPath(program: string): string | undefined {
  const folders = process.env["PATH"]?.split(delimiter) ?? [];
  return folders.map((folder) => join(folder, program)).find(existsSync);
}
