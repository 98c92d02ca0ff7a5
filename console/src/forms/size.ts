/** How many instances there are to be, as it is typed. */
export interface Size {
  minSize: string;
  maxSize: string;
  /** What makes them busy: `cpu`, `requests` or `connections`. */
  measure: string;
  /** How much of it one can take; means nothing with `cpu`. */
  capacity: string;
}

/** The API writes both as one, such as `requests:100`. */
export function measureOf(scaleBy: string): Pick<Size, "measure" | "capacity"> {
  const [measure = "cpu", capacity = ""] = scaleBy.split(":");
  return { measure, capacity };
}

/** What the API is told. */
export function sizeOf(size: Size) {
  const { minSize, maxSize, measure, capacity } = size;

  return {
    minSize: Number(minSize),
    maxSize: Number(maxSize),
    scaleBy: measure === "cpu" ? measure : `${measure}:${capacity.trim()}`,
  };
}
