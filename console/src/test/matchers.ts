import { type Locator, type Pattern, isDisabled, matches, summaryOf } from "./locator";
import { until } from "./time";

/** Assertions on a locator, named as in Playwright. Each waits until it holds. */
export const matchers = {
  toBeVisible: onAll((found) => found.length === 1),
  toBeHidden: onAll((found) => found.length === 0),
  toHaveCount: onAll((found, count: number) => found.length === count),
  toHaveURL: onAll((_, url: RegExp) => url.test(location.href)),
  toBeDisabled: onOne(isDisabled),
  toBeFocused: onOne((element) => element === document.activeElement),
  toContainText: onOne((element, text: Pattern) => matches(element.textContent, text)),
  toHaveText: onOne((element, text: Pattern) => matches(element.textContent, text, true)),
  toHaveValue: onOne((element, value: string) => (element as HTMLInputElement).value === value),
  toHaveAttribute: onOne(
    (element, name: string, value: string) => element.getAttribute(name) === value,
  ),
  toHaveAccessibleDescription: onOne((element, text: RegExp) => {
    const ids = element.getAttribute("aria-describedby")?.split(" ") ?? [];
    return matches(ids.map((id) => document.getElementById(id)?.textContent).join(" "), text);
  }),
};

type Expected<M> = M extends (locator: Locator, ...expected: infer E) => unknown ? E : never;
type LocatorMatchers = {
  [N in keyof typeof matchers]: (...expected: Expected<(typeof matchers)[N]>) => Promise<void>;
};

declare module "vitest" {
  interface Matchers extends LocatorMatchers {}
}

/** Needs exactly one element, also after `not`. */
function onOne<E extends unknown[]>(holds: (element: HTMLElement, ...expected: E) => boolean) {
  return onAll(([element, ...others], ...expected: E) =>
    element === undefined || others.length > 0 ? undefined : holds(element, ...expected),
  );
}

function onAll<E extends unknown[]>(
  holds: (found: HTMLElement[], ...expected: E) => boolean | undefined,
) {
  return async function (this: { isNot: boolean }, locator: Locator, ...expected: E) {
    const wanted = !this.isNot;
    const reached = await until(() => holds(locator.all(), ...expected) === wanted);
    return {
      pass: reached === wanted,
      message: () =>
        `${locator.description} must ${wanted ? "" : "not "}match [${expected.join(", ")}]` +
        `: found ${summaryOf(locator.all())}`,
    };
  };
}
