import { diffArrays } from "diff";

const CONTEXT_LINES = 3;
const MAX_CHANGED_LINES = 2000;

/** Decodes base64. Returns undefined if a text area would corrupt the content. */
export function decode(base64: string): string | undefined {
  try {
    const bytes = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    return text.includes("\0") || text.includes("\r") ? undefined : text;
  } catch {
    return undefined;
  }
}

export function encode(text: string): string {
  return btoa(
    Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""),
  );
}

export interface Line {
  number: number;
  text: string;
}

export interface DiffRow {
  left?: Line;
  right?: Line;
  changed: boolean;
}

/** Pairs the changed lines and their context. Returns undefined if there are too many. */
export function diffRows(before: string, after: string): DiffRow[] | undefined {
  const parts = diffArrays(lines(before), lines(after), { maxEditLength: MAX_CHANGED_LINES });
  if (parts === undefined) {
    return undefined;
  }
  const rows: DiffRow[] = [];
  let [left, right, unpaired] = [0, 0, 0];
  for (const { value, added, removed } of parts) {
    for (const text of value) {
      if (removed) {
        rows.push({ left: { number: ++left, text }, changed: true });
      } else if (added) {
        rows[unpaired] = { ...rows[unpaired], right: { number: ++right, text }, changed: true };
        unpaired++;
      } else {
        unpaired = rows.push({
          left: { number: ++left, text },
          right: { number: ++right, text },
          changed: false,
        });
      }
    }
  }
  return rows.filter((_, i) =>
    rows.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some((row) => row.changed),
  );
}

function lines(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}
