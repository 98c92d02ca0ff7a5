import type { Page } from "@playwright/test";

/** The open dialog; a toast has the same role. */
export function dialogOf(page: Page) {
  return page.getByRole("dialog").and(page.locator("[data-open]"));
}

export function row(page: Page, name: string) {
  return page.getByRole("row").filter({ has: page.getByRole("link", { name, exact: true }) });
}

export async function choose(page: Page, label: string, option: string | RegExp): Promise<void> {
  await page.getByRole("combobox", { name: label }).click();
  await page.getByRole("option", { name: option }).click();
}

/** The drag handle of an inbound on the map. */
export function grip(page: Page, inbound: string) {
  return page
    .locator(".react-flow__node-worker li")
    .filter({ has: page.getByRole("button", { name: inbound, exact: true }) })
    .locator(".react-flow__handle");
}

/** Drags an inbound on the map onto the element that matches `target`. */
export async function drag(page: Page, inbound: string, target: string): Promise<void> {
  // Hovering waits until the map stands still; on a busy machine it may only pause.
  for (let tries = 0; tries < 5; tries += 1) {
    // Near its edge, the map scrolls for as long as an inbound is held.
    await page.getByRole("button", { name: "Show all" }).click();
    await page.getByRole("button", { name: "Zoom out" }).click();
    await grip(page, inbound).hover();
    const to = await page.locator(target).boundingBox();
    if (to === null) {
      throw new Error("The map does not show where to drop.");
    }
    await page.mouse.down();
    await page.mouse.move(to.x - 30, to.y + 10, { steps: 8 });
    // The map may have moved since the target was measured.
    await page.locator(target).hover({ force: true });
    const accepted = await page
      .locator(`${target} .connectingto.valid`)
      .waitFor({ state: "attached", timeout: 10_000 })
      .then(
        () => true,
        () => false,
      );
    if (!accepted) {
      await grip(page, inbound).hover({ force: true });
    }
    await page.mouse.up();
    if (accepted) {
      return;
    }
  }
  throw new Error(`The map never accepted ${inbound} at its target.`);
}

/** The page's horizontal overflow in pixels. Runs in the page. */
export function sideways(): number {
  const main = document.querySelector("main");
  return Math.max(
    document.documentElement.scrollWidth - document.documentElement.clientWidth,
    main === null ? 0 : main.scrollWidth - main.clientWidth,
  );
}
