import { expect, it } from "vitest";
import { REQUESTS } from "~/platform/api/schema";
import { RECIPIENTS, THOUSANDTHS, endOfDay } from "./codecs";
import { requestBody, valuesOf, violation } from "./request";

const shown = (values: Record<string, unknown>) =>
  Object.entries(values).map(([name, value]) => ({ name, value, refusals: [] }));

it("a form starts with the resource, then the API's defaults, then empty fields", () => {
  expect(valuesOf("CreateSplitListRequest", { name: "home" })).toMatchObject({
    name: "home",
    refreshMinutes: 1440,
    domains: [],
  });
  expect(valuesOf("ConnectNodeRequest", { server: { user: "root" } })).toMatchObject({
    server: { host: "", port: null, user: "root" },
  });
});

it("a request has no empty fields, and none that the API does not know", () => {
  const to = RECIPIENTS.parse(" anna@example.org;\nben@example.org , ");
  const fields = shown({ server: "mail", port: null, user: "", password: " x ", to, again: "x" });
  expect(requestBody(REQUESTS.SetMailServerRequest, fields)).toEqual({
    server: "mail",
    password: " x ",
    to: ["anna@example.org", "ben@example.org"],
  });
});

it("a patch has only the changed fields, nested by their paths", () => {
  const before = { zone: "a", minSize: 2, rollout: { mode: "lazy", canary: 0 } };
  const fields = shown({ zone: "", minSize: 2, "rollout.mode": "lazy", "rollout.canary": 1 });
  expect(requestBody(REQUESTS.UpdateClusterRequest, fields, before)).toEqual({
    zone: "",
    rollout: { canary: 1 },
  });
});

it("a patch clears a date with null", () => {
  const field = { name: "expiresAt", value: "", clears: endOfDay().clears, refusals: [] };
  const before = { expiresAt: "2031-01-31T23:59:59Z" };
  expect(requestBody(REQUESTS.UpdateUserRequest, [field], before)).toEqual({ expiresAt: null });
});

it("bounds are checked, and named in the unit of the field", () => {
  const { cpuMillis = {}, name = {} } = REQUESTS.CreateFlavorRequest;
  expect(violation(cpuMillis, 10, THOUSANDTHS)).toBeUndefined();
  expect(violation(cpuMillis, 1_024_001, THOUSANDTHS)).toBe("A number from 0 to 1024.");
  expect(violation(name, "")).toBe("This field is required.");
});
