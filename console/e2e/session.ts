import { type Page, expect } from "@playwright/test";

const CSRF_KEY = "covey.csrf";

/** Logs in without the form, and leaves the browser as the form would. */
export async function openSession(page: Page, account: object): Promise<void> {
  const login = await page.request.post("/v1/session", { data: account });
  expect(login.ok()).toBe(true);
  const { csrf } = (await login.json()) as { csrf: string };
  await page.route("/blank", (route) => route.fulfill({ contentType: "text/html" }), { times: 1 });
  await page.goto("/blank");
  await page.evaluate(([key, token]) => localStorage.setItem(key, token), [
    CSRF_KEY,
    csrf,
  ] as const);
}

/** The options with which `page.request` acts in the page's session. */
export async function inSession(page: Page): Promise<{ headers: Record<string, string> }> {
  const csrf = await page.evaluate((key) => localStorage.getItem(key), CSRF_KEY);
  return { headers: { "Covey-Csrf": csrf ?? "" } };
}
