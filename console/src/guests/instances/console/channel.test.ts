import { afterEach, expect, test, vi } from "vitest";
import { ConsoleChannel, type Ending } from "./channel";

afterEach(() => void vi.unstubAllGlobals());

/** A channel to a fake master whose events and responses the test controls. */
async function opened() {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
  const writer = writable.getWriter();
  const inputs: { text: string; answer(status: number): void }[] = [];
  const endings: Ending[] = [];
  vi.stubGlobal("fetch", (path: string, init: { body: string }) =>
    path.endsWith("/console")
      ? Promise.resolve(new Response(readable))
      : new Promise((resolve) =>
          inputs.push({
            text: atob(JSON.parse(init.body).input),
            answer: (status) => resolve(new Response(null, { status })),
          }),
        ),
  );
  const channel = new ConsoleChannel("vm", "serial", {
    opened: () => {},
    ended: (ending) => endings.push(ending),
  });
  const emit = (event: string, data: object) =>
    writer.write(new TextEncoder().encode(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`));
  await emit("begun", { id: "1" });
  await vi.waitUntil(() => channel.readyState === "open");
  const type = (text: string) => channel.send(new TextEncoder().encode(text));
  return { inputs, endings, emit, type };
}

test("input is sent in order and stops after a lost request", async () => {
  const { inputs, endings, type } = await opened();
  ["a", "b", "c"].forEach(type);
  expect(inputs.map(({ text }) => text)).toEqual(["a"]);
  inputs[0]?.answer(204);
  await vi.waitUntil(() => inputs.length === 2);
  type("d");
  inputs[1]?.answer(503);
  await vi.waitUntil(() => endings.length > 0);
  type("e");
  expect(inputs.map(({ text }) => text)).toEqual(["a", "bc"]);
});

test("waiting input is bounded", async () => {
  const { endings, type } = await opened();
  type("x".repeat(2 ** 20 + 1));
  expect(endings).toMatchObject([{ retry: false }]);
});

test.each([
  [0, true],
  [1, false],
])("after exit code %i, retrying is %s", async (code, retry) => {
  const { endings, emit } = await opened();
  await emit("end", { code });
  await vi.waitUntil(() => endings.length > 0);
  expect(endings).toMatchObject([{ retry }]);
});
