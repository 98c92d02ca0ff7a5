/** A line of an instance's log. */
export interface LogLine {
  instance: string;
  text: string;
  /** Whether the rest of the line is still to come. */
  open: boolean;
}

/** The most lines, and characters of a line, that are kept; the command line shows the full log. */
export const MOST_LINES = 2000;
const MOST_CHARACTERS = 4000;

/** Appends an instance's output in the order of arrival. Lines of two instances never mix. */
export function append(
  lines: readonly LogLine[],
  instance: string,
  output: string,
): readonly LogLine[] {
  if (output === "") {
    return lines;
  }
  const begun = lines.findLast((line) => line.open && line.instance === instance);
  const pieces = ((begun?.text ?? "") + output).split("\n").slice(-MOST_LINES - 1);
  const added = pieces
    .map((text, i) => ({
      instance,
      text: text.slice(0, MOST_CHARACTERS),
      open: i === pieces.length - 1,
    }))
    .filter(({ text, open }) => !open || text !== "");
  return [...lines.filter((line) => line !== begun), ...added].slice(-MOST_LINES);
}
