import {
  SIZE_ERROR,
  binary,
  bytes,
  hasThousands,
  parseBytes,
  parseSize,
} from "~/platform/util/bytes";
import { duration, fromDateField, toDateField } from "~/platform/util/time";
import { PORT_ERROR, parsePort } from "./port";

/**
 * Converts between the text in a field and the value that the API takes. Text that is not a valid
 * number becomes NaN, which keeps the form from being sent.
 */
export interface Codec<T> {
  parse(text: string): T;
  format(value: T): string;
  /** What to type instead of text that cannot be parsed. */
  error?: string;
  inputMode?: "numeric" | "decimal";
  /** Whether a change clears the field with `null` instead of an empty string. */
  clears?: boolean;
}

/** Null stands for an empty field, which is not sent. */
type Numeric = Codec<number | null>;

export const VERBATIM: Codec<string> = { parse: (text) => text, format: (value) => value };
export const TRIMMED: Codec<string> = { ...VERBATIM, parse: (text) => text.trim() };

/** A list that is shown with `separator` and split at `pattern`. */
export function listOf(separator: string, pattern = /[\s,]+/): Codec<readonly string[]> {
  return {
    parse: (text) =>
      text
        .split(pattern)
        .map((entry) => entry.trim())
        .filter(Boolean),
    format: (entries) => entries.join(separator),
  };
}

/** A word of a command line without expansions: plain characters, single quotes and `\'`. */
const WORD = /(?:[\w./:=,@%+-]|'[^']*'|\\')+/g;

/** A command line. Plain and single-quoted words need no shell, which an image may lack. */
export const COMMAND: Codec<readonly string[]> = {
  parse: (text) =>
    /^\s*\w+=/.test(text) || text.replace(WORD, "").trim() !== ""
      ? ["/bin/sh", "-c", text]
      : (text.match(WORD) ?? []).map((word) => word.replace(/'([^']*)'|\\(')/g, "$1$2")),
  format: (words) =>
    words
      .map((word, index) =>
        /^[\w./:=,@%+-]+$/.test(word) && !(index === 0 && word.includes("="))
          ? word
          : `'${word.replaceAll("'", "'\\''")}'`,
      )
      .join(" "),
};

function numeric(
  parse: (text: string) => number | undefined,
  format: (value: number) => string,
  more: Partial<Numeric>,
): Numeric {
  return {
    parse: (text) => (text.trim() === "" ? null : (parse(text.trim()) ?? Number.NaN)),
    format: (value) => (value === null ? "" : format(value)),
    ...more,
  };
}

/** Shows 0, which means "none" or "no limit" to the API, as an empty field. */
export function zeroAsEmpty(codec: Numeric): Numeric {
  return {
    ...codec,
    parse: (text) => codec.parse(text) ?? 0,
    format: (value) => codec.format(value || null),
  };
}

function decimal(text: string): number {
  return /^\d*[.,]?\d+$/.test(text) && !hasThousands(text)
    ? Number(text.replace(",", "."))
    : Number.NaN;
}

/** A number that is typed in a unit `factor` times as large as the API's. */
function scaled(factor: number): Numeric {
  return numeric(
    (text) => Math.round(decimal(text) * factor),
    (value) => String(value / factor),
    { inputMode: "decimal" },
  );
}

/** Formats bytes without rounding, so that the text parses to the same number. */
function exactBytes(count: number): string {
  const short = bytes(count);
  return parseBytes(short) === count ? short : `${count} B`;
}

const SECONDS: Readonly<Record<string, number>> = {
  us: 1e-6,
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
};
const SPAN_PART = /(\d{1,9}(?:\.\d{1,9})?)\s?(us|ms|s|m|h|d)\s?/g;

/** Parses a duration into whole seconds, as the command line does: "1m30s" is 90. */
export function parseSpan(text: string): number | undefined {
  const seconds = [...text.matchAll(SPAN_PART)].reduce(
    (sum, [, count, unit = ""]) => sum + Number(count) * (SECONDS[unit] ?? 0),
    0,
  );
  const valid = text === "0" || (text !== "" && text.replaceAll(SPAN_PART, "") === "");
  return valid && Number.isInteger(seconds) ? seconds : undefined;
}

export const DAY_SECONDS = 86_400;
export const WHOLE = numeric((text) => (/^\d+$/.test(text) ? Number(text) : undefined), String, {
  inputMode: "numeric",
});
export const COUNT_OR_NONE = zeroAsEmpty(WHOLE);
export const PORT = numeric(parsePort, String, { inputMode: "numeric", error: PORT_ERROR });
export const LINES = listOf("\n", /\n/);
export const THOUSANDTHS = scaled(1000);
export const DAYS = zeroAsEmpty(scaled(DAY_SECONDS));
export const PERCENT = numeric(
  (text) => decimal(text) / 100,
  (share) => String(Math.round(share * 100)),
  { inputMode: "numeric" },
);
export const SPAN = zeroAsEmpty(
  numeric(parseSpan, duration, { error: "A time such as 10m or 2h, or nothing." }),
);
/** Memory and disks, in powers of two. */
export const SIZE = numeric((text) => parseSize(text) || undefined, binary, { error: SIZE_ERROR });
export const DATA_LIMIT = zeroAsEmpty(
  numeric(parseBytes, exactBytes, {
    error: "An amount like 50 GB or 1.5 TB, or empty for no limit.",
  }),
);

export const DATE_ERROR = "This date is incomplete, or does not exist.";

/** Like NaN in a number, it keeps the form from being sent. */
const UNREADABLE = Number.NaN as never;

/** A date input for the last second of a day in a time zone. */
export function endOfDay(zone?: string): Codec<string> {
  return {
    parse: (text) => (text === "" ? "" : (fromDateField(text, zone) ?? UNREADABLE)),
    error: DATE_ERROR,
    format: (at) => toDateField(at, zone),
    clears: true,
  };
}

/**
 * `NAME=VALUE` lines as a patch of the variables that are `known`. Their values are never shown, so
 * a known name alone keeps its value, and a missing one is removed.
 */
export function variables(known: readonly string[] = []): Codec<Record<string, string | null>> {
  return {
    format: () => known.join("\n"),
    parse(text) {
      const patch = new Map<string, string | null>(known.map((name) => [name, null]));
      for (const line of text.split("\n").filter((each) => each.trim() !== "")) {
        const [name = "", ...value] = line.split("=");
        if (value.length === 0 && known.includes(name.trim())) {
          patch.delete(name.trim());
        } else {
          patch.set(name.trim(), value.join("=").trimEnd());
        }
      }
      return Object.fromEntries(patch);
    },
  };
}

export const RECIPIENTS = listOf(", ", /[\s,;]+/);
