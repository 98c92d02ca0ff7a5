import { apiHeaders } from "~/platform/api/client";
import { problemOf, unreachable } from "~/platform/api/problem";
import { SseParser } from "~/platform/live/sse";

/** The most text that is kept; the command line shows the full log. */
const MOST_CHARACTERS = 400_000;

/** Terminal escape sequences (ECMA-48), which are stripped. */
// oxlint-disable-next-line no-control-regex
const ESCAPES = /\u001b(\[[0-?]*[ -/]*[@-~]|\][^\u0007]*\u0007|[@-Z\\-_])|\r(?=\n)/g;

/** Accumulates an instance's log stream as plain text. */
export class LogText {
  private readonly parser = new SseParser();
  private readonly events = new TextDecoder();
  private readonly decoder = new TextDecoder();
  text = "";
  /** The text of the latest chunk. */
  added = "";
  /** Why the log ended; undefined while it is open. */
  end: string | undefined;

  /** Consumes a chunk of the event stream. */
  feed(piece: Uint8Array): void {
    this.added = "";
    for (const { event, data } of this.parser.feed(this.events.decode(piece, { stream: true }))) {
      const item = JSON.parse(data) as { data?: string; why?: string };
      if (event === "end") {
        this.end = "";
      } else if (event === "failure") {
        this.end = item.why ?? "";
      } else if (item.data !== undefined) {
        const bytes = Uint8Array.from(atob(item.data), (c) => c.charCodeAt(0));
        const more = this.decoder.decode(bytes, { stream: true });
        this.text = (this.text + more).replace(ESCAPES, "").slice(-MOST_CHARACTERS);
        this.added = (this.added + more).replace(ESCAPES, "");
      }
    }
  }
}

/** Reads a log until it ends or `signal` aborts, and calls back after each chunk. */
export async function listen(
  path: string,
  signal: AbortSignal,
  onUpdate: (log: LogText) => void,
): Promise<void> {
  const headers = apiHeaders("text/event-stream");
  const response = await fetch(path, { headers, credentials: "same-origin", signal }).catch(() => {
    throw unreachable();
  });
  if (!response.ok || response.body === null) {
    throw problemOf(response.status, await response.json().catch(() => undefined));
  }
  const log = new LogText();
  const reader = response.body.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) {
      return;
    }
    log.feed(value);
    onUpdate(log);
  }
}
