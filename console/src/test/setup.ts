import { vi } from "vitest";

// Time passes only in `advance`, so the load of the machine changes no result. React keeps the
// timer functions that it finds when it loads, so one clock starts first and serves all files.
if (!vi.isFakeTimers()) {
  vi.useFakeTimers({
    toFake: [
      "Date",
      "performance",
      "setTimeout",
      "clearTimeout",
      "setInterval",
      "clearInterval",
      "requestAnimationFrame",
      "cancelAnimationFrame",
    ],
  });
}
