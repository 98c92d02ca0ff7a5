import { describe, expect, it } from "vitest";
import { binary, bytes, percent, rate } from "./bytes";
import { duration, fromDateField, relative, span, toDateField } from "./time";
import { coefficient, plural, sentence } from "./words";

describe("amounts", () => {
  it("have one decimal at most and the unit that fits", () => {
    expect([0, 999, 1000, 1234, 99_960, 1.5e9, 31.9e12].map(bytes)).toEqual([
      "0 B",
      "999 B",
      "1 kB",
      "1.2 kB",
      "100 kB",
      "1.5 GB",
      "31.9 TB",
    ]);
  });

  it("are bits for traffic and powers of two for memory", () => {
    expect(bytes(100 * 1024 ** 3)).toBe("107.4 GB");
    expect(rate(12.5e6)).toBe("100 Mbit/s");
    expect(binary(3.8 * 1024 ** 3)).toBe("3.8 GiB");
    expect(percent(1.7)).toBe("100 %");
  });

  it("does not guess a date", () => {
    expect(fromDateField("2031-04-31")).toBeUndefined();
  });
});

describe("times", () => {
  const now = Date.parse("2026-05-04T12:00:00Z");

  it("are formatted in one unit", () => {
    expect(relative("2026-05-04T11:59:57Z", now)).toBe("just now");
    expect(relative("2026-05-04T11:56:00Z", now)).toBe("4 min ago");
    expect(relative("2026-05-07T13:00:00Z", now)).toBe("in 3 days");
    expect([45, 3600, 100_000, 200_000].map(span)).toEqual(["45 s", "1 h", "27 h", "2 days"]);
  });

  it("survive a round trip through a date field", () => {
    const end = fromDateField("2026-05-09");
    expect(toDateField(end)).toBe("2026-05-09");
    expect([fromDateField(""), fromDateField("9 May")]).toEqual([undefined, undefined]);
    expect(toDateField(null)).toBe("");
    expect(fromDateField("2027-04-03", "Pacific/Auckland")).toBe("2027-04-03T10:59:59.000Z");
    expect(toDateField("2027-01-01T03:00:00Z", "America/New_York")).toBe("2026-12-31");
  });
});

it("API values are formatted for display, including unknown ones", () => {
  expect(["leastLoaded", "AwaitingCode", "Ready", "somethingNew"].map(sentence)).toEqual([
    "Least loaded",
    "Awaiting code",
    "Ready",
    "Something new",
  ]);
  expect([plural(1, "inbound"), plural(1200, "user")]).toEqual(["1 inbound", "1,200 users"]);
  expect([1000, 1500, 1234, 0].map(coefficient)).toEqual(["1.0", "1.5", "1.234", "0.0"]);
  expect([0, 10, 600, 7200, 90, 86_400].map(duration)).toEqual([
    "",
    "10s",
    "10m",
    "2h",
    "90s",
    "1d",
  ]);
});
