import { apiHeaders } from "~/platform/api/client";
import { problemOf, unreachable } from "~/platform/api/problem";
import { SseParser } from "~/platform/live/sse";

export interface LogLine {
  time: string;
  instance: string;
  line: string;
}

/** The last lines of an answer, and what the master says is missing from it. */
export interface Log {
  lines: readonly LogLine[];
  notices: readonly string[];
}

/** The most lines, and characters of a line, that a page keeps. */
export const MOST_LINES = 2000;
const MOST_CHARACTERS = 4000;

/** A terminal's escape sequences (ECMA-48). */
// oxlint-disable-next-line no-control-regex
const ESCAPES = /\u001b(\[[0-?]*[ -/]*[@-~]|\][^\u0007]*\u0007|[@-Z\\-_])|\r$/g;

/** Returns a log after one event of its stream. */
export function withEvent(log: Log, event: string, data: string): Log {
  if (event === "notice") {
    return { ...log, notices: [...log.notices, (JSON.parse(data) as { why: string }).why] };
  }
  const added = (event === "lines" ? (JSON.parse(data) as LogLine[]) : []).map(
    ({ time, instance, line }) => ({
      time,
      instance,
      line: line.slice(0, MOST_CHARACTERS).replace(ESCAPES, ""),
    }),
  );
  return { ...log, lines: [...log.lines, ...added].slice(-MOST_LINES) };
}

/** Reads one answer. It calls back once the earlier lines are complete, and after each change. */
export async function readLog(
  url: string,
  signal: AbortSignal,
  show: (log: Log) => void,
): Promise<void> {
  const headers = apiHeaders("text/event-stream");
  const response = await fetch(url, { headers, credentials: "same-origin", signal }).catch(() => {
    throw unreachable();
  });
  if (!response.ok || response.body === null) {
    throw problemOf(response.status, await response.json().catch(() => undefined));
  }
  const [reader, decoder, parser] = [response.body.getReader(), new TextDecoder(), new SseParser()];
  let log: Log = { lines: [], notices: [] };
  let synced = false;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    for (const { event, data } of parser.feed(decoder.decode(chunk.value, { stream: true }))) {
      synced ||= event === "synced";
      log = withEvent(log, event, data);
    }
    if (synced) {
      show(log);
    }
  }
  if (!synced) {
    throw unreachable();
  }
}
