/** Parses a port; undefined if it is invalid. */
export function parsePort(text: string): number | undefined {
  const port = /^\d{1,5}$/.test(text.trim()) ? Number(text) : Number.NaN;
  return port >= 1 && port <= 65535 ? port : undefined;
}

export const PORT_ERROR = "A number from 1 to 65535.";
