import { randomUUID } from "node:crypto";
import { type IncomingHttpHeaders, request } from "node:http";
import { buffer } from "node:stream/consumers";

export const ACCOUNT = { name: "admin", password: "partridge-42" };

/** What a cluster has before its API can be called. Nodes are given by name. */
export interface Setup {
  /** The first is active and serves the API. */
  masters: string[];
  /** May include masters. */
  workers: string[];
  /** All have the password of {@link ACCOUNT}. */
  admins: { name: string; role: "admin" | "viewer"; mustChangePassword: boolean }[];
  /** Needed for virtual machines, volumes, and the jobs of guests and elastic clusters. */
  guests?: boolean;
}

export interface Seed extends Setup {
  /** Creates everything else, through the API. */
  populate(cluster: Cluster): Promise<void>;
}

/** What a buffered event stream has sent since time last advanced. */
export interface Chunk {
  id: string;
  text: string;
  ended: boolean;
}

interface Answer {
  status: number;
  headers: IncomingHttpHeaders;
  body: Buffer;
}

/** How far in the past a cluster begins. A seed may use this much time. */
const SEED_MILLIS = 15_000;

/** A node's id, which the lines of {@link Cluster.play} use. */
export function idOf(node: string): string {
  return `n-${node}`;
}

/** A cluster of ConsoleTestServer: real masters and agents, simulated machines, virtual time. */
export class Cluster {
  /** The value of the cookie `covey_cluster`, which sends a request to this cluster. */
  readonly name = randomUUID();
  /** The cluster's time in epoch milliseconds, as long as it is not paced. */
  now = Date.now() - SEED_MILLIS;
  onChunk: (chunk: Chunk) => void = () => {};

  private constructor(
    private readonly server: string,
    private readonly setup: Setup,
  ) {}

  /** Returns a settled cluster whose time stands still at the caller's present. */
  static async create(server: string, seed: Seed): Promise<Cluster> {
    const cluster = new Cluster(server, seed);
    const present = cluster.now + SEED_MILLIS;
    await cluster.control("create", {
      now: new Date(cluster.now),
      masters: seed.masters.map(idOf),
      workers: seed.workers.map(idOf),
      admins: seed.admins,
      guests: seed.guests ?? false,
    });
    await cluster.advance(1000);
    for (const name of new Set([...seed.masters, ...seed.workers])) {
      await cluster.api("PATCH", `nodes/${idOf(name)}`, { name });
    }
    await seed.populate(cluster);
    await cluster.advance(Math.max(0, present - cluster.now));
    return cluster;
  }

  /** Calls the API as another client would. A path without a leading slash is below the cluster. */
  api<T = { id: string }>(method: string, path: string, body?: unknown): Promise<T> {
    return this.json(method, path.startsWith("/") ? path : `/v1/clusters/self/${path}`, body);
  }

  async advance(millis: number): Promise<void> {
    this.now += millis;
    const { streams } = await this.control<{ streams: Chunk[] }>("advance", { millis });
    streams.forEach((chunk) => this.onChunk(chunk));
  }

  /** Lets the cluster's time follow real time, or stops it, which holds states such as Pending. */
  async pace(on: boolean): Promise<void> {
    await this.control("pace", { on });
  }

  /** Injects faults with the verbs of the simulation's stories: see StoryFaults.java. */
  async play(...lines: string[]): Promise<void> {
    await this.control("play", { lines });
  }

  /** Switches a node off, and waits until the master has noticed. */
  async lose(node: string): Promise<void> {
    await this.play(`off ${idOf(node)}`);
    await this.advanceUntil(`${node} is lost`, async () => {
      const found = await this.api<{ status: { state: string } }>("GET", `nodes/${idOf(node)}`);
      return found.status.state === "Lost";
    });
  }

  /** Cuts the serving master off from the other masters, and ends its event streams. */
  async loseQuorum(): Promise<void> {
    await this.play(...this.masterLinks("cut"));
    await this.advance(5000);
    await this.cutStreams();
  }

  /** Undoes {@link loseQuorum}; the serving master is active again. */
  async regainQuorum(): Promise<void> {
    await this.play(...this.masterLinks("heal"));
    await this.advance(1000);
    await this.play(`lead ${idOf(this.setup.masters[0] ?? "")}`);
    await this.advance(1000);
    await this.cutStreams();
  }

  /** Ends the open event streams once. */
  async cutStreams(): Promise<void> {
    await this.control("cut-streams");
  }

  /** Advances time by seconds until the condition holds, for at most two minutes. */
  async advanceUntil(what: string, condition: () => Promise<boolean>): Promise<void> {
    for (let seconds = 0; !(await condition()); seconds += 1) {
      if (seconds === 120) {
        throw new Error(`Waited in vain until ${what}.`);
      }
      await this.advance(1000);
    }
  }

  /** Deletes the cluster. Returns its logged errors and broken invariants. */
  async delete(): Promise<string[]> {
    return (await this.control<{ broken: string[] }>("delete")).broken;
  }

  /** Calls a control of ConsoleTestServer. */
  control<T>(action: string, body: object = {}): Promise<T> {
    return this.json("POST", `/test/${action}`, body);
  }

  /** Sends one request. It avoids `fetch`, which tests replace. */
  send(
    method: string,
    path: string,
    headers: Record<string, string>,
    body?: string | Buffer,
  ): Promise<Answer> {
    const cookie = `covey_cluster=${this.name}; ${headers["cookie"] ?? ""}`;
    return new Promise((resolve, reject) => {
      request(this.server + path, { method, headers: { ...headers, cookie } }, (answer) => {
        const head = { status: answer.statusCode ?? 0, headers: answer.headers };
        buffer(answer).then((bytes) => resolve({ ...head, body: bytes }), reject);
      })
        .on("error", reject)
        .end(body);
    });
  }

  private async json<T>(method: string, path: string, body: unknown): Promise<T> {
    const headers = {
      authorization: "Bearer root-token-of-the-test",
      "content-type": "application/json",
    };
    const answer = await this.send(method, path, headers, JSON.stringify(body));
    if (answer.status >= 300) {
      throw new Error(`${method} ${path} failed with ${answer.status}: ${answer.body}`);
    }
    return JSON.parse(answer.body.toString() || "null") as T;
  }

  private masterLinks(verb: string): string[] {
    const [self, ...others] = this.setup.masters.map(idOf);
    return others.map((other) => `${verb} ${self} from ${other}`);
  }
}
