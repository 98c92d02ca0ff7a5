import type { Incoming, Outgoing } from "./http.ts";
import { answer } from "./server.ts";

export type Fetch = (path: string, init?: RequestInit) => Promise<Response>;

/** A `fetch` that calls one world in this process and keeps its session cookie. */
export function fetchFrom(world: string): Fetch {
  let session = "";
  return (path, init = {}) =>
    new Promise((resolve, reject) => {
      const request = incoming(path, init, `covey_mock=${world}; ${session}`);
      const response = outgoing(init.signal, (status, headers, body) => {
        session = headers["Set-Cookie"]?.split(";")[0] ?? session;
        resolve(new Response(status === 204 ? null : body, { status, headers }));
      });
      answer(request, response).then(
        (taken) => taken || reject(new TypeError(`The API has no ${path}.`)),
        reject,
      );
    });
}

function incoming(url: string, init: RequestInit, cookie: string): Incoming {
  const headers: Incoming["headers"] = { cookie };
  new Headers(init.headers).forEach((value, name) => (headers[name.toLowerCase()] = value));
  return {
    url,
    method: init.method,
    headers,
    async *[Symbol.asyncIterator]() {
      yield init.body ?? "";
    },
  };
}

function outgoing(
  signal: RequestInit["signal"],
  onHead: (status: number, headers: Record<string, string>, body: ReadableStream) => void,
): Outgoing {
  let open = true;
  let onClose = () => {};
  let stream: ReadableStreamDefaultController<Uint8Array>;
  const close = (finish: () => void) => {
    if (open) {
      open = false;
      finish();
      onClose();
    }
  };
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => void (stream = controller),
    cancel: () => close(() => {}),
  });
  const write = (text: string) => open && stream.enqueue(Buffer.from(text));
  signal?.addEventListener("abort", () => close(() => stream.error(signal.reason)));
  return {
    writeHead: (status, headers) => onHead(status, headers, body),
    write,
    end: (text = "") => {
      write(text);
      close(() => stream.close());
    },
    destroy: () => close(() => stream.error(new TypeError("The connection was cut."))),
    on: (_, listener) => (onClose = listener),
  };
}
