import { type Handler, checkName, created, invalid, need, ok, page } from "../answers.ts";

const named = (name: string) => ({ id: `${name}-id`, name });

/** The inventory of every mock cloud. */
const OFFER = {
  images: [named("app-v1"), named("app-v2")],
  flavors: [named("m1.small"), named("m1.large")],
  networks: [named("backend"), named("public")],
  keypairs: [named("ops")],
};

export const list: Handler = ({ world }) => page(world, world.rows("clouds"));

export const create: Handler = ({ world, body }) => {
  const name = checkName(world, "clouds", body["name"]);
  const { secret: _, caCertificate: __, ...fields } = body;
  if (!OFFER.networks.some((network) => network.name === fields["network"])) {
    throw invalid(
      "network",
      "what the cloud has, such as backend, public",
      String(fields["network"]),
    );
  }
  return created(
    world.create("clouds", {
      region: "",
      domain: "",
      project: "",
      publicNetwork: "",
      dnsZone: "",
      ...fields,
      name,
    }),
  );
};

export const offer: Handler = ({ world }, id = "") => {
  need(world, "clouds", id);
  return ok(OFFER);
};

export const remove: Handler = ({ world }, id = "") => {
  world.delete("clouds", need(world, "clouds", id));
  return { status: 204 };
};
