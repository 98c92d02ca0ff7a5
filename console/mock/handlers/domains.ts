import { type Handler, checkName, created, invalid, need, page } from "../answers.ts";
import type { World } from "../world.ts";

const NAME = /^([a-z0-9-]+\.)+[a-z]{2,}$/;
const DAYS = 90 * 86_400_000;

export const list: Handler = ({ world }, _, id = "") => {
  const cluster = need(world, "clusters", id);
  return page(
    world,
    world.rows("domains").filter((row) => row["cluster"] === cluster.id),
  );
};

/** Adds a domain. An ACME certificate is issued after a short delay. */
export const add: Handler = ({ world, body }, _, id = "") => {
  const cluster = need(world, "clusters", id);
  const name = checkName(world, "domains", body["name"]);
  if (!NAME.test(name)) {
    throw invalid("name", "a full DNS name, such as www.example.org", name);
  }
  const acme = body["agree"] === true;
  if (!acme && !String(body["certificate"] ?? "").startsWith("-----BEGIN CERTIFICATE")) {
    throw invalid("certificate", "a certificate in PEM", String(body["certificate"] ?? "none"));
  }
  const row = world.create("domains", {
    name,
    cluster: cluster.id,
    acme,
    serves: !acme,
    expiresAt: acme ? null : later(world),
    why: acme ? "Its certificate is on its way." : "",
  });
  world.observe("clusters", cluster, {});
  if (acme) {
    world.later(600, () => {
      world.observe("domains", row, { serves: true, expiresAt: later(world), why: "" });
      world.observe("clusters", need(world, "clusters", id), {});
    });
  }
  return created(row);
};

export const remove: Handler = ({ world }, _, id = "", domain = "") => {
  world.delete("domains", need(world, "domains", domain));
  world.observe("clusters", need(world, "clusters", id), {});
  return { status: 204 };
};

function later(world: World): string {
  return new Date(world.now().getTime() + DAYS).toISOString();
}
