/** The scaling fields as typed. */
export interface Size {
  minSize: string;
  maxSize: string;
  /** The scaling metric: `cpu`, `requests` or `connections`. */
  measure: string;
  /** The capacity of one instance in that metric; unused for `cpu`. */
  capacity: string;
}

/** Splits the API's `scaleBy`, such as `requests:100`, into metric and capacity. */
export function measureOf(scaleBy: string): Pick<Size, "measure" | "capacity"> {
  const [measure = "cpu", capacity = ""] = scaleBy.split(":");
  return { measure, capacity };
}

/** Converts the fields to their request form. */
export function sizeOf(size: Size) {
  const { minSize, maxSize, measure, capacity } = size;

  return {
    minSize: Number(minSize),
    maxSize: Number(maxSize),
    scaleBy: measure === "cpu" ? measure : `${measure}:${capacity.trim()}`,
  };
}
