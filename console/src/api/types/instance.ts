import type { Meta } from "./shared";

export interface Image extends Meta {
  bytes: number;
  /** Whether all of it has arrived. */
  whole: boolean;
}

export interface Flavor extends Meta {
  cpuMillis: number;
  memoryBytes: number;
  diskBytes: number;
}

/** An OpenStack cloud in which elastic clusters can run. */
export interface Cloud extends Meta {
  authUrl: string;
  region: string;
  user: string;
  project: string;
  network: string;
  /** Where clusters get a public address; empty for none. */
  publicNetwork: string;
}

/** What a cloud has to make clusters of. */
export type CloudOffer = Record<
  "images" | "flavors" | "networks" | "keypairs",
  { id: string; name: string }[]
>;

/** Who can log in to instances. */
export interface Keypair extends Meta {
  publicKey: string;
}

/** A private network of instances, on whatever workers they are. */
export interface Network extends Meta {
  range: string;
  instances: { id: string; name: string; address: string }[];
}

/** The last failure of an instance, which may be deleted by now. */
export interface InstanceFailure {
  id: string;
  name: string;
  imageName: string;
  nodeName: string;
  reason: string;
  at: string;
}

export interface Instance extends Meta {
  imageName: string;
  flavorName: string;
  running: boolean;
  /** What becomes of it when its worker is lost. */
  class: "keep" | "replica" | "singleton";
  ports: { outside: number; inside: number }[];
  /** Names of its network and of whose key can log in; empty for none. */
  backendNetwork: string;
  keypair: string;
  /** In its network. */
  address: string;
  status: {
    state: "Pending" | "Running" | "Stopped" | "Failed" | "Moving" | "Unreachable";
    /** Empty while no worker has it. */
    nodeName: string;
    /** The worker that it was taken from last; empty if it never was. */
    beforeName: string;
    why: string;
  };
}
