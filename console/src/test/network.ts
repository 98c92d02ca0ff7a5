import { setImmediate } from "node:timers/promises";
import { vi } from "vitest";
import type { Chunk, Cluster } from "../../simulated/cluster";

export type Fetch = (path: string, init?: RequestInit) => Promise<Response>;

/** What lies between the console and the API, where a test observes and disturbs requests. */
export class Network {
  /** What the console has sent, oldest first. */
  readonly requests: (RequestInit & { path: string })[] = [];
  /** Answers the console. A test replaces it to lose a request or an answer. */
  answer: Fetch;

  constructor(readonly api: Fetch) {
    this.answer = api;
  }

  readonly fetch: Fetch = (path, init) => {
    this.requests.push({ ...init, path });
    return this.answer(path, init);
  };

  /** The bodies that the console has sent with that method. */
  bodies(method: string): unknown[] {
    return this.requests.filter((r) => r.method === method).map((r) => JSON.parse(String(r.body)));
  }

  /** Answers the next request with that method and start of a path with a problem. */
  refuseOnce(method: string, start: string, status: number, problem: object): void {
    const before = this.answer;
    let due = true;
    this.answer = async (path, init) => {
      if (!due || (init?.method ?? "GET") !== method || !path.startsWith(start)) {
        return before(path, init);
      }
      due = false;
      return Response.json({ status, ...problem }, { status });
    };
  }
}

/**
 * A `fetch` to a cluster that keeps its session cookie. Requests go out one at a time, and time
 * waits for their answers. Events arrive only when time advances. So load changes no result.
 */
export class Connection {
  private session = "";
  private queue: Promise<unknown> = Promise.resolve();
  private count = 0;
  private readonly streams = new Map<string, ReadableStreamDefaultController<Uint8Array>>();

  constructor(private readonly cluster: Cluster) {
    cluster.onChunk = (chunk) => this.deliver(chunk);
  }

  readonly fetch: Fetch = (path, init = {}) => this.enqueue(() => this.send(path, init));

  /** Advances the cluster's time, and sets the console's date by it. */
  async advance(millis: number): Promise<void> {
    await this.idle();
    await this.cluster.advance(millis);
    vi.setSystemTime(this.cluster.now);
    await this.idle();
  }

  private enqueue<T>(task: () => Promise<T>): Promise<T> {
    const result = this.queue.then(task);
    this.queue = result.catch(() => {});
    return result;
  }

  /** Also waits for the requests that an answer causes. */
  private async idle(): Promise<void> {
    for (let last; last !== this.queue; await setImmediate()) {
      last = this.queue;
      await last;
    }
  }

  private async send(path: string, init: RequestInit): Promise<Response> {
    init.signal?.throwIfAborted();
    this.count += 1;
    const id = String(this.count);
    const sent: Record<string, string> = { cookie: this.session, "test-stream": id };
    new Headers(init.headers).forEach((value, name) => (sent[name] = value));
    const body =
      init.body instanceof Blob ? Buffer.from(await init.body.arrayBuffer()) : (init.body ?? "");
    const answer = await this.cluster.send(
      init.method ?? "GET",
      path,
      sent,
      body as string | Buffer,
    );
    this.session = answer.headers["set-cookie"]?.[0]?.split(";")[0] ?? this.session;
    const head = { status: answer.status, headers: answer.headers as Record<string, string> };
    if (answer.headers["test-stream"] === id) {
      return new Response(this.open(id, init.signal), head);
    }
    return new Response(answer.status === 204 ? null : new Uint8Array(answer.body), head);
  }

  private open(id: string, signal: RequestInit["signal"]): ReadableStream<Uint8Array> {
    const close = () => {
      if (this.streams.delete(id)) {
        void this.enqueue(() => this.cluster.control("close-stream", { id }));
      }
    };
    const abort = () => {
      this.streams.get(id)?.error(signal?.reason);
      close();
    };
    const stream = new ReadableStream<Uint8Array>({
      start: (controller) => void this.streams.set(id, controller),
      cancel: close,
    });
    signal?.addEventListener("abort", abort);
    if (signal?.aborted) {
      abort();
    }
    return stream;
  }

  private deliver({ id, text, ended }: Chunk): void {
    const stream = this.streams.get(id);
    if (text !== "") {
      stream?.enqueue(Buffer.from(text));
    }
    if (ended) {
      stream?.close();
      this.streams.delete(id);
    }
  }
}
