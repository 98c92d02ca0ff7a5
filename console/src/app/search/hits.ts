/** Something that the search can lead to. */
export interface Hit {
  /** What it is, in words. With `id`, it is unique. */
  kind: string;
  id: string;
  name: string;
  /** Shown beside the name, and searched too. */
  /** Further words that find it, and are not shown. */
  topics?: string | undefined;
  detail?: string;
  to: string;
  /** Whether `to` is a linked cluster's page, which is outside this router. */
  linked?: true;
}

/** No kind may crowd out the others. */
export const MOST_OF_A_KIND = 6;
const MOST = 30;

/** The hits that contain every word of the query: equal names first, then those that begin so. */
export function bestOf(candidates: readonly Hit[], query: string): Hit[] {
  const text = query.trim().toLowerCase();
  const words = text.split(/\s+/);
  const counts = new Map<string, number>();
  return candidates
    .filter(({ name, detail = "", topics = "", id, kind }) => {
      const known = `${name} ${detail} ${topics}`.toLowerCase();
      const contains = (word: string) => known.includes(word);
      // "node fra" narrows by kind, but "node" alone does not list every node.
      const narrows = (word: string) => contains(word) || word === kind.toLowerCase();
      return id === text || (words.every(narrows) && words.some(contains));
    })
    .map((hit) => ({ hit, rank: rankOf(hit.name.toLowerCase(), text) }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ hit }) => hit)
    .filter(({ kind }) => {
      const count = (counts.get(kind) ?? 0) + 1;
      counts.set(kind, count);
      return count <= MOST_OF_A_KIND;
    })
    .slice(0, MOST);
}

function rankOf(name: string, text: string): number {
  return [name === text, name.startsWith(text), name.includes(text), true].indexOf(true);
}
