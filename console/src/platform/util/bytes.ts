const DECIMAL_UNITS = ["B", "kB", "MB", "GB", "TB", "PB"];
const BINARY_UNITS = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];

/** "1.2 GB": decimal units, as is usual for traffic. */
export const bytes = (count: number) => format(count, 1000, DECIMAL_UNITS);

/** Memory and disks are counted in powers of two: "3.1 GiB". */
export const binary = (count: number) => format(count, 1024, BINARY_UNITS);

function format(count: number, step: number, units: readonly string[]): string {
  let value = Math.max(0, count);
  let unit = 0;
  for (; value >= step - 0.05 && unit < units.length - 1; unit++) {
    value /= step;
  }
  return `${unit === 0 ? Math.round(value) : Math.round(value * 10) / 10} ${units[unit]}`;
}

const BIT_UNITS = ["bit/s", "kbit/s", "Mbit/s", "Gbit/s", "Tbit/s"];

/** Formats bytes per second as a bit rate: "84 Mbit/s". */
export function rate(bytesPerSecond: number): string {
  let value = Math.max(0, bytesPerSecond) * 8;
  let unit = 0;
  while (value >= 999.5 && unit < BIT_UNITS.length - 1) {
    value /= 1000;
    unit += 1;
  }
  return `${digits(value, unit)} ${BIT_UNITS[unit]}`;
}

export function percent(share: number): string {
  return `${Math.round(Math.min(1, Math.max(0, share)) * 100)} %`;
}

export const GIGABYTE = 1_000_000_000;

const SIZE = /^(\d[\d.,'’\s]*(?<=\d)(?:e\+?\d{1,2})?)\s?(?:([KMGTP])(i?))?(B?)$/i;
const GROUPED = /^[1-9]\d{0,2}(?:([.,])\d{3}(?:\1\d{3})+|(['’\s])\d{3}(?:\2\d{3})*)$/;
/** Nobody means fewer bytes than this by a number alone. */
const LEAST_BARE = 1e6;

/** Reads an amount of traffic, such as "50 GB", as the command line does. "50G" is decimal. */
export const parseBytes = (text: string) => parse(text, false);

/** Reads a size of memory or disk, such as "512 MiB". "20G" is binary. */
export const parseSize = (text: string) => parse(text, true);

function parse(text: string, letterIsBinary: boolean): number | undefined {
  const [, numeral, letter = "", i, b] = SIZE.exec(text.trim()) ?? [];
  if (numeral === undefined || hasThousands(numeral)) {
    return undefined;
  }
  const number = Number(
    GROUPED.test(numeral) ? numeral.replace(/\D/g, "") : numeral.replace(",", "."),
  );
  const step = i || (letterIsBinary && !b) ? 1024 : 1000;
  const value = letter
    ? Math.round(number * step ** " KMGTP".indexOf(letter.toUpperCase()))
    : number;
  const tooSmall = number > 0 && value < (letter || b ? 1 : LEAST_BARE);
  return Number.isSafeInteger(value) && !tooSmall ? value : undefined;
}

/** Whether a sign may separate either thousands or decimals, as in "1,000" and "1.500". */
export function hasThousands(text: string): boolean {
  return /^\s*[1-9]\d{0,2}(,\d{3}|\.\d\d0)(?![\d.,])/.test(text);
}

export const SIZE_ERROR = "A size with its unit, such as 512 MiB or 20 GiB.";

function digits(value: number, unit: number): string {
  if (unit === 0 || value >= 99.95) {
    return String(Math.round(value));
  }
  return value.toFixed(1).replace(/\.0$/, "");
}
