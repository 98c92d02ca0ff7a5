import { useStored } from "~/platform/util/useStored";

/** On a first visit, events older than an hour count as read. */
const FIRST_VISIT = new Date(Date.now() - 3_600_000).toISOString();

/** The time of the newest event that has been read in this browser. */
export function useSeen(): [string, (at: string) => void] {
  const [seen, mark] = useStored("covey-seen-event");
  return [seen ?? FIRST_VISIT, mark];
}
