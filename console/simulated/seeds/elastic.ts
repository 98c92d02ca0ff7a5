import type { Seed } from "../cluster.ts";
import { noGuests } from "./guests.ts";

/** The elastic cluster shop: two instances in a private network, and a bastion. */
export const elastic: Seed = {
  ...noGuests,
  async populate(cluster) {
    await noGuests.populate(cluster);
    await cluster.api("POST", "/v1/clusters", {
      name: "shop",
      image: "web",
      flavor: "small",
      port: 80,
      minSize: 2,
      maxSize: 6,
      backendNetwork: "back",
      keypair: "anna",
      createBastion: true,
      schedules: ["mon-fri 08:00-18:00 2 Europe/Berlin"],
    });
  },
};
