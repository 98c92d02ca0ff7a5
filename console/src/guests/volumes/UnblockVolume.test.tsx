import { choose, dialogOf, expect, testWith } from "~/test/app";
import type { Network } from "~/test/network";

const test = testWith("guests");

/** Only a restore or a lost worker blocks something, so this changes what the console is told. */
function blockInEventStream(network: Network, name: string, blockedBy: string | undefined): void {
  const blocked = { state: "Blocked", why: "It needs a decision.", blockedBy };
  const block = (_: string, value: { name?: string; status?: object } | null) =>
    value?.name === name && value.status
      ? { ...value, status: { ...value.status, ...blocked } }
      : value;
  const edit = (text: string) =>
    text.replaceAll(/(?<=^data: ?)\{.*$/gm, (json) => JSON.stringify(JSON.parse(json, block)));
  network.answer = async (path, init) => {
    const answer = await network.api(path, init);
    if (!answer.headers.get("content-type")?.startsWith("text/event-stream")) {
      return answer;
    }
    const edited = new TransformStream<Uint8Array, Uint8Array>({
      transform: (chunk, out) => out.enqueue(Buffer.from(edit(Buffer.from(chunk).toString()))),
    });
    return new Response(answer.body?.pipeThrough(edited), answer);
  };
}

// The request reaches the real API, whose refusal shows that it is the right one.
for (const { kind, name, blockedBy, label, submit, refusal } of [
  {
    kind: "volumes",
    name: "uploads",
    blockedBy: "restore",
    label: "Use the copy on",
    submit: "Use this copy",
    refusal: "needs no recovery",
  },
  {
    kind: "volumes",
    name: "uploads",
    blockedBy: "oldReplica",
    submit: "Accept the loss and start",
    refusal: "does not wait because of an old replica",
  },
  {
    kind: "instances",
    name: "wiki",
    label: "Continue on",
    submit: "Continue there",
    refusal: "does not wait for its own disk",
  },
]) {
  test(`"${submit}" asks the cluster to unblock ${name}`, async ({ page, enter, network }) => {
    blockInEventStream(network, name, blockedBy);
    await enter(`/clusters/self/${kind}`);
    await page.getByRole("button", { name: `Actions for ${name}` }).click();
    await page.getByRole("menuitem", { name: "Unblock…" }).click();
    await expect(dialogOf(page)).toContainText("It needs a decision.");
    if (label) {
      await choose(page, label, "fra-2");
    }
    await page.getByRole("button", { name: submit }).click();
    await expect(dialogOf(page)).toContainText(refusal);
  });
}
