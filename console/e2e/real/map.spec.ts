import { expect, test } from "@playwright/test";
import { requireEnv } from "./environment";

// Measures the map of a large cluster. WorkersBench starts it and reads the lines that it prints.
const PAN_MILLIS = 3_000;

const figure = (name: string, value: number, unit: string) =>
  process.stdout.write(`\nfigure ${name} ${value.toFixed(2)} ${unit}\n`);

test("the map shows every worker and can be panned", async ({ page }) => {
  await page.goto("/");
  await page.getByLabel("Password").fill(requireEnv("COVEY_PASSWORD"));
  await page.getByRole("button", { name: "Log in", exact: true }).click();
  await expect(page.getByRole("heading", { name: "Fleet", level: 1 })).toBeVisible();

  const began = performance.now();
  await page.goto("/clusters/self");
  await page.locator(".react-flow__node-worker").first().waitFor();
  figure("map/shown", (performance.now() - began) / 1000, "s");

  const frames = await page.evaluate<number>(`new Promise((resolve) => {
    const pane = document.querySelector(".react-flow__pane");
    const began = performance.now();
    let frames = 0;
    const mouse = (type, target) => target.dispatchEvent(new MouseEvent(type,
      { bubbles: true, view: window, buttons: 1, clientX: 600, clientY: 400 - (frames % 60) * 5 }));
    mouse("mousedown", pane);
    const step = () => {
      frames++;
      mouse("mousemove", window);
      if (performance.now() - began < ${PAN_MILLIS}) requestAnimationFrame(step);
      else { mouse("mouseup", window); resolve(frames); }
    };
    requestAnimationFrame(step);
  })`);
  figure("map/panning", (frames * 1000) / PAN_MILLIS, "fps");
  await page.screenshot({ path: test.info().outputPath("large-map.png") });
});
