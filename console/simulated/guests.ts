import { createHash } from "node:crypto";
import { type Cluster, idOf } from "./cluster.ts";

/** The controls of ServedGuests, for a cluster whose seed sets `guests`. */
export class Guests {
  constructor(private readonly cluster: Cluster) {}

  /** Gives a worker private networks, virtual machines and volumes. */
  async equip(node: string, accelerator: "kvm" | "tcg"): Promise<void> {
    await this.control("equip", { id: idOf(node), accelerator });
  }

  /** Lets the workers pull images, because a simulated master reaches no registry. */
  async trustWorkers(): Promise<void> {
    const { items } = await this.cluster.api<{ items: { id: string }[] }>("GET", "nodes");
    const labels = { "image-pulls": "trusted" };
    await Promise.all(items.map(({ id }) => this.cluster.api("PATCH", `nodes/${id}`, { labels })));
  }

  /** Lets a virtual machine switch itself off. */
  async shutDown(instance: string): Promise<void> {
    await this.control("shut-down", { id: await this.id(`instances/${instance}`) });
  }

  /** Gives a volume a replica on that node, whose data is that many minutes old. */
  async replicate(volume: string, node: string, minutes: number): Promise<void> {
    const { id } = await this.cluster.api("PATCH", `volumes/${volume}`, { replicateTo: node });
    await this.control("replicate", { id, dataFrom: this.ago(minutes) });
  }

  /** Records an earlier failover of a volume, to a replica that was that many minutes old. */
  async recordFailover(volume: string, minutes: number): Promise<void> {
    const failover = { at: this.ago(200), dataFrom: this.ago(200 + minutes) };
    await this.mergeRow(`s/volume/${await this.id(`volumes/${volume}`)}`, { failover });
  }

  /** Records the failure of an instance that no longer exists. */
  async recordFailure(name: string, node: string, reason: string): Promise<void> {
    const failure = { id: name, name, imageName: "web", node: idOf(node), nodeName: node, reason };
    await this.mergeRow(`e/instance-failure/${name}`, { ...failure, at: this.ago(5) });
  }

  /** Replaces the scaling decisions of an elastic cluster, given oldest first. */
  async recordDecisions(
    name: string,
    history: { minutes: number; from: number; to: number; why: string }[],
  ): Promise<void> {
    const decisions = history.map(({ minutes, ...rest }) => ({ ...rest, at: this.ago(minutes) }));
    await this.mergeRow(`e/elastic/${(await this.elastic(name)).id}`, { decisions });
  }

  /** Replaces an elastic cluster's history with that many minutes of samples, 10 s apart. */
  async recordMetrics(
    name: string,
    minutes: number,
    valuesAt: (minutesAgo: number) => Record<string, number>,
  ): Promise<void> {
    const samples = Array.from({ length: minutes * 6 + 1 }, (_, i) => minutes - i / 6).map(
      (ago) => ({ at: this.ago(ago), values: valuesAt(ago) }),
    );
    await this.control("record-metrics", { id: (await this.elastic(name)).id, samples });
  }

  /** Finds an elastic cluster. */
  async elastic(name: string): Promise<{ id: string }> {
    const { items } = await this.cluster.api<{ items: { id: string; name: string }[] }>(
      "GET",
      "/v1/clusters",
    );
    return (
      items.find((each) => each.name === name) ??
      Promise.reject(new Error(`There is no cluster ${name}.`))
    );
  }

  /** Starts a CloudStub and returns its Keystone URL. Its password is `right`. */
  async openCloud(): Promise<string> {
    return (await this.control<{ authUrl: string }>("open-cloud")).authUrl;
  }

  /** Uploads an image of a few bytes. */
  async upload(name: string, layout: "archive" | "qcow2"): Promise<void> {
    // `api` sends JSON, so that is the content.
    const content = JSON.stringify(name);
    const digest = createHash("sha256").update(content).digest("hex");
    await this.cluster.api("POST", "images", { name, digest, bytes: content.length, layout });
    await this.cluster.api("PUT", `images/${name}/content?offset=0`, name);
  }

  private ago(minutes: number): Date {
    return new Date(this.cluster.now - minutes * 60_000);
  }

  private async id(path: string): Promise<string> {
    return (await this.cluster.api("GET", path)).id;
  }

  private async mergeRow(id: string, fields: object): Promise<void> {
    await this.control("merge-row", { id, fields });
  }

  private control<T>(action: string, body: object = {}): Promise<T> {
    return this.cluster.control("guests", { action, ...body });
  }
}
