/** Marks a page that has followed its cluster to another master. */
export const MOVED = "#moved";

/** Opens the same page at another master's origin. The old address stays out of the history. */
export function moveTo(origin: string): void {
  window.location.replace(`${origin}${window.location.pathname}${window.location.search}${MOVED}`);
}

/** Follows a former master's referral. Masters never pass this status on from a linked cluster. */
export function followReferral(status: number, body: Readonly<Record<string, unknown>>): void {
  const master = body["master"];
  if (status === 421 && typeof master === "string" && master.startsWith("https://")) {
    moveTo(master);
  }
}
