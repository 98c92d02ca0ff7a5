/** One server-sent event, as the HTML standard's parser dispatches it. */
export interface SseMessage {
  event: string;
  data: string;
  id: string | undefined;
}

/** A longer message ends the stream, because Covey never sends one. */
const MOST_CHARACTERS = 4 * 1024 * 1024;

/**
 * An incremental parser of `text/event-stream`: `feed` returns the messages that a chunk completes.
 * It replaces `EventSource`, which hides status codes and headers.
 */
export class SseParser {
  private rest = "";
  private event = "";
  private data: string[] = [];
  private size = 0;
  private id: string | undefined;

  feed(piece: string): SseMessage[] {
    const text = this.rest + piece;
    // A carriage return at the end may be the first half of a CR LF pair.
    const end = text.endsWith("\r") ? text.length - 1 : text.length;
    const lines = text.slice(0, end).split(/\r\n|\n|\r/);
    this.rest = (lines.pop() ?? "") + text.slice(end);
    if (this.rest.length + this.size > MOST_CHARACTERS) {
      throw new RangeError("An event of the stream is longer than 4 MiB.");
    }
    return lines.map((line) => this.line(line)).filter((m) => m !== undefined);
  }

  private line(line: string): SseMessage | undefined {
    if (line === "") {
      return this.dispatch();
    }
    const colon = line.indexOf(":");
    const field = colon < 0 ? line : line.slice(0, colon);
    const value = colon < 0 ? "" : line.slice(colon + 1).replace(/^ /, "");
    if (field === "event") {
      this.event = value;
    } else if (field === "data") {
      this.data.push(value);
      this.size += value.length;
    } else if (field === "id" && !value.includes("\0")) {
      this.id = value;
    }
    return undefined;
  }

  private dispatch(): SseMessage | undefined {
    const message = { event: this.event || "message", data: this.data.join("\n"), id: this.id };
    const empty = this.data.length === 0;
    this.event = "";
    this.data = [];
    this.size = 0;
    return empty && message.event === "message" ? undefined : message;
  }
}
