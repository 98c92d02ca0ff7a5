import { fireEvent, queryAllByRole, queryAllByText } from "@testing-library/dom";
import { userEvent } from "@testing-library/user-event";
import { advance, until } from "./time";

/** A string matches a part of a text, or with `exact` all of it. */
export type Pattern = string | RegExp;

interface Exact {
  exact?: boolean;
}

interface RoleOptions extends Exact {
  name?: Pattern;
  level?: number;
}

const FRAME_MILLIS = 20;
const HIDDEN = "[hidden], [style*='display: none'], details:not([open]) > :not(summary)";

// The map starts to pan with `event.view`, which user-event leaves null.
document.addEventListener(
  "mousedown",
  (event) => (event.target as Element).closest(".react-flow") && event.stopPropagation(),
  { capture: true },
);

/**
 * A query that runs again each time it is used. It has the method names of Playwright's locator, so
 * a test can move between the layers. It finds only elements that the markup does not hide.
 */
export class Locator {
  constructor(
    readonly description: string,
    readonly all: () => HTMLElement[],
  ) {}

  locator(selector: string): Locator {
    return this.inside(selector, (root) => [...root.querySelectorAll<HTMLElement>(selector)]);
  }

  getByRole(role: string, { name, exact, level }: RoleOptions = {}): Locator {
    const named = name === undefined ? undefined : (text: string) => matches(text, name, exact);
    // Without `hidden`, Testing Library computes the style of each ancestor of each element.
    return this.inside(`${role} ${name ?? ""}`, (root) =>
      queryAllByRole(root, role, { name: named, level, hidden: true }).filter(
        (element) => element.closest("[aria-hidden=true]") === null,
      ),
    );
  }

  getByLabel(label: string, { exact }: Exact = {}): Locator {
    return this.locator("input, textarea, [role=combobox]").where(`label ${label}`, (field) =>
      labelsOf(field).some((text) => matches(text, label, exact)),
    );
  }

  getByText(text: Pattern, { exact }: Exact = {}): Locator {
    return this.inside(`text ${text}`, (root) =>
      queryAllByText(root, (own) => matches(own, text, exact)),
    );
  }

  getByTitle(title: string): Locator {
    return this.locator(`[title="${title}"]`);
  }

  filter({ hasText }: { hasText: Pattern }): Locator {
    return this.where(`with ${hasText}`, (element) => matches(element.textContent, hasText));
  }

  first(): Locator {
    return new Locator(this.description, () => this.all().slice(0, 1));
  }

  last(): Locator {
    return new Locator(this.description, () => this.all().slice(-1));
  }

  /** Waits until the element is enabled, unless `force` is set. */
  async click({ force = false } = {}): Promise<void> {
    const element = await (force ? this : this.enabled()).one();
    await userEvent.click(element, { delay: null, pointerEventsCheck: 0, skipHover: true });
    await advance(FRAME_MILLIS);
  }

  async fill(value: string): Promise<void> {
    const field = await this.enabled()
      .where("editable", (element) => !element.hasAttribute("readonly"))
      .one();
    field.focus();
    fireEvent.input(field, { target: { value } });
    await advance(FRAME_MILLIS);
  }

  async setInputFiles(files: File[]): Promise<void> {
    await userEvent.upload(await this.one(), files, { delay: null });
    await advance(FRAME_MILLIS);
  }

  async textContent(): Promise<string> {
    return (await this.one()).textContent;
  }

  private async one(): Promise<HTMLElement> {
    let found: HTMLElement[] = [];
    await until(() => (found = this.all()).length === 1);
    const [element] = found;
    if (element === undefined || found.length > 1) {
      throw new Error(`Not exactly one ${this.description}: found ${summaryOf(found)}`);
    }
    return element;
  }

  private enabled(): Locator {
    return this.where("enabled", (element) => !isDisabled(element));
  }

  private where(what: string, keep: (element: HTMLElement) => boolean): Locator {
    return new Locator(`${this.description} (${what})`, () => this.all().filter(keep));
  }

  private inside(what: string, query: (root: HTMLElement) => HTMLElement[]): Locator {
    return new Locator(`${this.description} > ${what}`, () =>
      [...new Set(this.all().flatMap(query))].filter((each) => each.closest(HIDDEN) === null),
    );
  }
}

export async function press(key: string): Promise<void> {
  await userEvent.keyboard(`{${key}}`, { delay: null });
  await advance(FRAME_MILLIS);
}

export function matches(text: string, pattern: Pattern, exact = false): boolean {
  const plain = text.replaceAll(/\s+/g, " ").trim();
  if (typeof pattern !== "string") {
    return pattern.test(plain);
  }
  return exact ? plain === pattern : plain.includes(pattern);
}

export function isDisabled(element: HTMLElement): boolean {
  return element.closest("[disabled], [aria-disabled=true]") !== null;
}

/** Summarizes a query's result for a failure message. */
export function summaryOf(found: HTMLElement[]): string {
  return found.length === 0
    ? `none. The page ends with: ${document.body.textContent.slice(-1000)}`
    : `${found.length}: ${JSON.stringify(found.map((each) => each.textContent)).slice(0, 1000)}`;
}

function labelsOf(field: HTMLElement): string[] {
  const labels = [...((field as HTMLInputElement).labels ?? [])];
  return [field.getAttribute("aria-label") ?? "", ...labels.map((label) => label.textContent)];
}
