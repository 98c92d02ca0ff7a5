import { type Page, expect } from "@playwright/test";

declare const window: { toasts: string[] };

/** Records each toast that the page shows: it may be gone before a slow test looks for it. */
export async function recordToasts(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.toasts = [];
    new MutationObserver(() => {
      for (const toast of document.querySelectorAll("[role$=dialog][data-type]")) {
        const text = toast.textContent;
        if (!window.toasts.includes(text) && toast.checkVisibility({ visibilityProperty: true })) {
          window.toasts.push(text);
        }
      }
    }).observe(document, { childList: true, subtree: true });
  });
}

/** Waits until a toast has shown the text since the page was loaded. */
export async function expectToast(page: Page, text: string): Promise<void> {
  await expect.poll(() => page.evaluate(() => window.toasts.join("\n"))).toContain(text);
}
