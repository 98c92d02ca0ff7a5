import type { Cluster, Node } from "~/platform/api/types/cluster";

export interface Step {
  title: string;
  text: string;
  to: string;
  done: boolean;
}

/** Steps towards one goal, in order. */
export interface Track {
  title: string;
  steps: readonly Step[];
}

const SELF = "/clusters/self";

/** The first steps of a cluster. Its state says which are done, so the command line counts too. */
export function tracksOf(of: {
  cluster: Cluster;
  nodes: readonly Node[];
  images: number;
  flavors: number;
  instances: number;
  webhooks: number;
  backups: boolean;
}): { vpn: Track; service: Track; safety: Track } {
  const { counts, mail } = of.cluster;
  const vpn = [
    {
      title: "Open an inbound",
      text: "The port on a worker that apps connect to.",
      to: "?dialog=new-inbound",
      done: counts.inbounds > 0,
    },
    {
      title: "Add a user",
      text: "Each user has one subscription URL for all servers.",
      to: `${SELF}/users?dialog=new-user`,
      done: counts.users > 0,
    },
    {
      title: "Connect an app",
      text: "Open a user's subscription URL and scan its QR code.",
      to: `${SELF}/users`,
      done: counts.online > 0 || of.nodes.some((node) => node.trafficBytes > 0),
    },
  ];
  const service = [
    {
      title: "Get an image",
      text: "From a registry, a URL or a file.",
      to: `${SELF}/images`,
      done: of.images > 0,
    },
    {
      title: "Create a flavor",
      text: "The processors and memory of an instance.",
      to: `${SELF}/flavors`,
      done: of.flavors > 0,
    },
    {
      title: "Start an instance",
      text: "A container or a virtual machine.",
      to: `${SELF}/instances?dialog=new-instance`,
      done: of.instances > 0,
    },
  ];
  const safety = [
    {
      title: "Connect three masters",
      text: "Three servers survive the loss of one.",
      to: `${SELF}?dialog=connect`,
      done: of.nodes.filter((node) => node.voter).length >= 3,
    },
    {
      title: "Schedule backups",
      text: "Encrypted, to a directory or to S3.",
      to: "/settings/cluster#backups",
      done: of.backups,
    },
    {
      title: "Receive alarms",
      text: "By mail or through a webhook.",
      to: "/settings/alerts",
      done: mail !== undefined || of.webhooks > 0,
    },
  ];
  return {
    vpn: { title: "Offer a VPN", steps: vpn },
    service: { title: "Or run a service", steps: service },
    safety: { title: "Prepare for failures", steps: safety },
  };
}

export function isDone(track: Track): boolean {
  return track.steps.every((step) => step.done);
}
