const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** "just now", "4 min ago", "in 3 days": how far `at` is from `now`, in one unit. */
export function relative(at: string | number, now: number): string {
  const seconds = Math.round((toMillis(at) - now) / 1000);
  const size = Math.abs(seconds);
  if (size < 10) {
    return "just now";
  }
  const text = span(size);
  return seconds < 0 ? `${text} ago` : `in ${text}`;
}

/** "45 s", "4 min", "3 h", "12 days". */
export function span(seconds: number): string {
  if (seconds < MINUTE) {
    return `${Math.round(seconds)} s`;
  }
  if (seconds < HOUR) {
    return `${Math.floor(seconds / MINUTE)} min`;
  }
  if (seconds < 2 * DAY) {
    return `${Math.floor(seconds / HOUR)} h`;
  }
  return `${Math.floor(seconds / DAY)} days`;
}

/** Formats seconds as the command line does: 600 → "10m", 0 → "". */
export function duration(seconds: number): string {
  if (seconds === 0) {
    return "";
  }
  const units: [string, number][] = [
    ["d", DAY],
    ["h", HOUR],
    ["m", MINUTE],
  ];
  const [unit, length] = units.find(([, each]) => seconds % each === 0) ?? ["s", 1];
  return `${seconds / length}${unit}`;
}

const dateTime = new Intl.DateTimeFormat("en-GB", {
  day: "numeric",
  month: "short",
  year: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
});
const dateOnly = new Intl.DateTimeFormat("en-GB", {
  day: "numeric",
  month: "short",
  year: "numeric",
});
const clockOnly = new Intl.DateTimeFormat("en-GB", {
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
});

export function exact(at: string | number): string {
  return dateTime.format(toMillis(at));
}

export function day(at: string | number): string {
  return dateOnly.format(toMillis(at));
}

export function clock(at: string | number): string {
  return clockOnly.format(toMillis(at));
}

/** "2031-01-31 23:59" in a time zone, by default the browser's, as on a user's own page. */
export function inZone(at: string | number, timeZone?: string): string {
  // Swedish dates are those of ISO 8601.
  return new Date(at).toLocaleString("sv-SE", { timeZone, dateStyle: "short", timeStyle: "short" });
}

/** The value of an `<input type="date">` for an instant. */
export function toDateField(at: string | null | undefined, zone?: string): string {
  return at ? inZone(at, zone).slice(0, 10) : "";
}

/** The last second of that day in a time zone, as RFC 3339; undefined for an empty field. */
export function fromDateField(value: string, zone?: string): string | undefined {
  const wall = Date.parse(`${value}T23:59Z`);
  if (
    !/^\d{4}-\d{2}-\d{2}$/.test(value) ||
    Number.isNaN(wall) ||
    !new Date(wall).toISOString().startsWith(value)
  ) {
    return undefined;
  }
  const offset = (at: number) => Date.parse(`${inZone(at, zone).replace(" ", "T")}Z`) - at || 0;
  // The first guess may lie across a change to or from daylight saving time.
  return new Date(wall - offset(wall - offset(wall)) + 59_000).toISOString();
}

function toMillis(at: string | number): number {
  return typeof at === "number" ? at : Date.parse(at);
}
