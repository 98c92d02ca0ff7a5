import type { IncomingHttpHeaders } from "node:http";

/** What the mock reads of a request. Node's server supplies it, and so does `fetch.ts`. */
export interface Incoming extends AsyncIterable<unknown> {
  method?: string;
  url?: string;
  headers: IncomingHttpHeaders;
}

/** What the mock does with a response. */
export interface Outgoing {
  writeHead(status: number, headers: Record<string, string>): void;
  write(text: string): void;
  end(text?: string): void;
  destroy(): void;
  on(event: "close", listener: () => void): void;
}
