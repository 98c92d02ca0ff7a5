/** Splits the API's `scaleBy`, such as `requests:100`, into metric and capacity. */
export function measureOf(scaleBy: string): { measure: string; capacity: string } {
  const [measure = "cpu", capacity = ""] = scaleBy.split(":");
  return { measure, capacity };
}

/** Joins a metric and the capacity of one instance, which `cpu` does not have. */
export function scaleByOf(measure: string, capacity: string): string {
  return measure === "cpu" ? measure : `${measure}:${capacity.trim()}`;
}
