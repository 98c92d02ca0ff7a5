import { call, openStream } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { SseParser } from "~/platform/live/sse";

export type ConsoleType = "serial" | "vnc" | "shell";

/** Why a console closed, and whether connecting again can help. */
export interface Ending {
  why: string;
  retry: boolean;
}

const MOST_BYTES_AT_ONCE = 16 * 1024;
const MOST_WAITING_BYTES = 1024 * 1024;
const TAKEN_OVER_CODE = 1;

/**
 * One connection to an instance's console: an event stream down, requests up. It has the
 * members of a WebSocket that noVNC needs.
 */
export class ConsoleChannel {
  binaryType = "arraybuffer";
  readonly protocol = "";
  readyState: "connecting" | "open" | "closed" = "connecting";
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: ArrayBuffer }) => void) | null = null;
  onclose: ((event: { code: number }) => void) | null = null;
  onerror: (() => void) | null = null;

  private readonly abort = new AbortController();
  private session = "";
  /** Input that is not sent yet, one character for each byte. */
  private waiting = "";
  private sending = false;

  constructor(
    private readonly instance: string,
    private readonly type: ConsoleType,
    private readonly observer: { opened(): void; ended(ending: Ending): void },
  ) {
    this.read().then(
      () => this.end({ why: "The connection was interrupted.", retry: true }),
      (error: unknown) => {
        const { status, detail } = asProblem(error);
        this.end({ why: detail, retry: status === 0 || status >= 500 });
      },
    );
  }

  send(bytes: Uint8Array): void {
    if (this.readyState !== "open") {
      return;
    }
    if (this.waiting.length + bytes.length > MOST_WAITING_BYTES) {
      this.end({ why: "More than 1 MiB of input is waiting.", retry: false });
      return;
    }
    this.waiting += Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    if (!this.sending) {
      // Later input must not follow a gap, so a lost request ends the session.
      this.flush().catch(() => this.end({ why: "Some input did not arrive.", retry: true }));
    }
  }

  /** Tells a shell the size of its terminal. A serial port has none. */
  resize(columns: number, rows: number): void {
    if (this.type === "shell" && this.readyState === "open") {
      const path = apiPath("instances/{instance}/commands/{command}", this.instance, this.session);
      call(path, { method: "POST", body: { columns, rows } }).catch(() => {});
    }
  }

  /** Called by noVNC on a fatal error, and by the channel's owner. */
  close(): void {
    this.end({ why: "The connection was closed.", retry: true });
  }

  /** Sends one request at a time, which keeps the input in order. */
  private async flush(): Promise<void> {
    this.sending = true;
    while (this.waiting !== "") {
      const body = { input: btoa(this.waiting.slice(0, MOST_BYTES_AT_ONCE)) };
      this.waiting = this.waiting.slice(MOST_BYTES_AT_ONCE);
      const path = apiPath("instances/{instance}/commands/{command}", this.instance, this.session);
      await call(path, { method: "POST", body, signal: this.abort.signal });
    }
    this.sending = false;
  }

  private async read(): Promise<void> {
    const { instance, type, abort } = this;
    const shell = { command: ["/bin/sh"], columns: 80, rows: 24 };
    const stream =
      type === "shell"
        ? openStream(apiPath("instances/{instance}/commands", instance), shell, abort.signal)
        : openStream(apiPath("instances/{instance}/console", instance), { type }, abort.signal);
    const reader = (await stream).getReader();
    const parser = new SseParser();
    const decoder = new TextDecoder();
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      for (const { event, data } of parser.feed(decoder.decode(piece.value, { stream: true }))) {
        this.take(event, JSON.parse(data));
      }
    }
  }

  private take(event: string, item: { id: string; data: string; code: number; why: string }): void {
    if (this.readyState === "closed") {
      return;
    }
    if (event === "begun") {
      this.session = item.id;
      this.readyState = "open";
      this.observer.opened();
      this.onopen?.();
    } else if (event === "output" || event === "errors") {
      this.onmessage?.({ data: Uint8Array.from(atob(item.data), (c) => c.charCodeAt(0)).buffer });
    } else if (event === "failure") {
      this.end({ why: item.why, retry: this.type !== "shell" });
    } else if (event === "end" && this.type === "shell") {
      this.end({ why: `The shell exited with code ${item.code}.`, retry: false });
    } else if (event === "end" && item.code === TAKEN_OVER_CODE) {
      // Two viewers that both retried would displace each other for ever.
      this.end({ why: "Another viewer has taken over the serial console.", retry: false });
    } else if (event === "end") {
      this.end({ why: "The virtual machine has stopped, restarted or moved.", retry: true });
    }
  }

  private end(ending: Ending): void {
    if (this.readyState !== "closed") {
      this.readyState = "closed";
      this.waiting = "";
      this.abort.abort();
      this.observer.ended(ending);
      // Like a WebSocket, it must not report this while noVNC is still calling close().
      queueMicrotask(() => this.onclose?.({ code: 1000 }));
    }
  }
}
