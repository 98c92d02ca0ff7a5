import { invalid, refused } from "../answers.ts";

/** The scaling settings of an elastic cluster. */
export interface Scale {
  cloud: string;
  minSize: number;
  maxSize: number;
  fixedSize: number;
  scaleBy: string;
  schedules: string[];
}

const MEASURE = /^(cpu|(requests|connections):[1-9]\d{0,6})$/;
const PERIOD = /^[a-z]{3}(-[a-z]{3})? \d\d:\d\d-\d\d:\d\d \d+( \S+)?$/;

/** Validates the settings as the API does. */
export function checkScale(scale: Scale): void {
  const { minSize, maxSize, fixedSize, scaleBy, schedules } = scale;
  if (minSize < 1 || minSize > 100) {
    throw invalid("minSize", "a number from 1 to 100", minSize);
  }
  if (maxSize < minSize) {
    throw refused("maxSize", `cannot be less than the minimum size, ${minSize}.`);
  }
  if (!MEASURE.test(scaleBy)) {
    throw invalid(
      "scaleBy",
      "cpu, or what fills an instance, such as requests:100 a second or connections:500",
      scaleBy,
    );
  }
  if (scale.cloud !== "" && maxSize !== minSize && scaleBy.startsWith("requests")) {
    throw invalid("scaleBy", "cpu or connections:N in a cloud", scaleBy);
  }
  if (fixedSize !== 0 && (fixedSize < minSize || fixedSize > maxSize)) {
    const range = `a number from ${minSize} to ${maxSize}, or 0 to go by their load`;
    throw invalid("fixedSize", range, fixedSize);
  }
  const wrong = schedules.find((each) => !PERIOD.test(each));
  if (wrong !== undefined) {
    throw invalid("schedules", "times such as 'mon-fri 08:00-18:00 6 Europe/Berlin'", wrong);
  }
}

/** Returns the fixed size if there is one, or else `size` clamped to the bounds. */
export function within({ minSize, maxSize, fixedSize }: Scale, size: number): number {
  return fixedSize === 0 ? Math.min(maxSize, Math.max(minSize, size)) : fixedSize;
}
