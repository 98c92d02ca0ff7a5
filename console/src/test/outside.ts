// What a master talks to outside its cluster. Each is removed when the test ends.
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, type Server, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";

/** Returns an empty directory. */
export async function backupDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "covey-backups-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}

/** Starts an SMTP server that accepts everything, and returns its port. */
export function mailServer(): Promise<number> {
  const answers: Record<string, string> = { DATA: "354 go ahead", ".": "250 queued as 4F2" };
  const server = createServer((socket) => {
    let inMessage = false;
    socket.write("220 ready\r\n");
    createInterface({ input: socket, crlfDelay: Infinity })
      .on("error", () => socket.destroy())
      .on("line", (line) => {
        if (!inMessage || line === ".") {
          socket.write(`${answers[line] ?? "250 ok"}\r\n`);
          inMessage = line === "DATA";
        }
      });
  });
  return listen(server);
}

/** Starts an HTTP server that answers 204, and returns its port. */
export function webhookReceiver(): Promise<number> {
  return listen(createHttpServer((_, response) => response.writeHead(204).end()));
}

/** Starts a syslog server on TCP, and returns its port and what it has received so far. */
export async function syslogServer(): Promise<{ port: number; received(): string }> {
  let text = "";
  const server = createServer((socket) => socket.on("data", (data) => (text += String(data))));
  return { port: await listen(server), received: () => text };
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}
