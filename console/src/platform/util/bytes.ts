const UNITS = ["B", "kB", "MB", "GB", "TB", "PB"];

/** "1.2 GB": decimal units, as is usual for traffic. A user's own page rounds in the same way. */
export function bytes(count: number): string {
  let value = Math.max(0, count);
  let unit = 0;
  while (value >= 999.95 && unit < UNITS.length - 1) {
    value /= 1000;
    unit += 1;
  }
  return `${unit === 0 ? Math.round(value) : value.toFixed(1).replace(/\.0$/, "")} ${UNITS[unit]}`;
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

/** Memory and disks are counted in powers of two: "3.1 GiB". */
export function binary(count: number): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  let value = Math.max(0, count);
  let unit = 0;
  while (value >= 1023.5 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${digits(value, unit)} ${units[unit]}`;
}

export function percent(share: number): string {
  return `${Math.round(Math.min(1, Math.max(0, share)) * 100)} %`;
}

export const GIGABYTE = 1_000_000_000;

/**
 * Reads "50", "50 GB", "1.5TB", "512 MiB" into bytes; a bare number is gigabytes. Undefined when it
 * is none of them.
 */
export function parseBytes(text: string): number | undefined {
  const match = /^\s*(\d+(?:[.,]\d+)?)\s*([MGT]i?B)?\s*$/i.exec(text);
  if (match === null || hasThousands(text)) {
    return undefined;
  }
  const factors: Record<string, number> = {
    MB: 1e6,
    GB: 1e9,
    TB: 1e12,
    MIB: 2 ** 20,
    GIB: 2 ** 30,
    TIB: 2 ** 40,
  };
  const factor = factors[(match[2] ?? "GB").toUpperCase()] ?? 1e9;
  const value = Math.round(Number((match[1] ?? "").replace(",", ".")) * factor);
  return Number.isSafeInteger(value) ? value : undefined;
}

/** Whether a comma may separate thousands, as in "1,000". Elsewhere it is the decimal sign. */
export function hasThousands(text: string): boolean {
  return /^\s*[1-9]\d{0,2},\d{3}(?!\d)/.test(text);
}

/** Reads "20G" or "512 MiB" as a size of memory or disk. A bare 512 could be MiB or GiB. */
export function parseSize(text: string): number | undefined {
  const size = /\d\s*$/.test(text) ? 0 : parseBytes(text.trim().replace(/([MGT])$/i, "$1iB"));
  return size === 0 ? undefined : size;
}

export const SIZE_ERROR = "A size with its unit, such as 512 MiB or 20 GiB.";

function digits(value: number, unit: number): string {
  if (unit === 0 || value >= 99.95) {
    return String(Math.round(value));
  }
  return value.toFixed(1).replace(/\.0$/, "");
}
