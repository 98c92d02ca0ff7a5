import { Archive, Box, Cpu, Disc3, HardDrive, KeyRound, Network } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import { type Section, about, dialog, page, pages } from "~/platform/navigation/product";

/** The pages of containers and virtual machines. */
export const sections: Section[] = [
  {
    to: `${SELF}/instances`,
    nav: { label: "Instances", icon: Box },
    List: page(() => import("./instances/InstancesPage")),
    // The product elastic adds the page of one instance, because that page lists domains.
  },
  {
    to: `${SELF}/images`,
    nav: { label: "Images", icon: Disc3 },
    ...pages(() => import("./images/ImagesPage")),
  },
  {
    to: `${SELF}/flavors`,
    nav: { label: "Flavors", icon: Cpu },
    ...pages(() => import("./flavors/FlavorsPage")),
  },
  {
    to: `${SELF}/networks`,
    nav: { label: "Networks", icon: Network },
    ...pages(() => import("./networks/NetworksPage")),
    search: { kind: "Network", path: "networks" },
  },
  {
    to: `${SELF}/volumes`,
    nav: { label: "Volumes", icon: HardDrive },
    List: page(() => import("./volumes/VolumesPage")),
    Item: page(() => import("./volumes/VolumePage")),
  },
  { to: `${SELF}/volumes/pools`, Item: page(() => import("./volumes/Pools"), "Item") },
  {
    to: `${SELF}/secrets`,
    nav: { label: "Secrets and keys", icon: KeyRound },
    List: page(() => import("./secrets/SecretsPage")),
    Item: page(() => import("./secrets/Secrets"), "Item"),
    search: { kind: "Secret", path: "secrets" },
  },
  {
    to: `${SELF}/secrets/keypairs`,
    Item: page(() => import("./secrets/Keypairs"), "Item"),
    search: { kind: "Keypair", path: "keypairs" },
  },
  {
    to: `${SELF}/backups`,
    nav: { label: "Backups", icon: Archive },
    List: page(() => import("./backups/BackupsPage")),
    Item: page(() => import("./backups/BackupsPage"), "Item"),
  },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  "new-instance": dialog(() => import("./instances/NewInstance")),
  "edit-instance": about("instances", () => import("./instances/EditInstance")),
  "instance-log": about("instances", () => import("./instances/InstanceLog")),
  "clone-instance": about("instances", () => import("./instances/CloneInstance")),
  "snapshot-instance": about("instances", () => import("./instances/SnapshotInstance")),
  "migrate-instance": about("instances", () => import("./instances/MigrateInstance")),
  "unblock-instance": about("instances", () => import("./instances/UnblockInstance")),
  "new-volume": dialog(() => import("./volumes/NewVolume")),
  "restore-volume": about("volumes", () => import("./backups/RestoreVolume")),
  "grow-volume": about("volumes", () => import("./volumes/GrowVolume")),
  "attach-volume": about("volumes", () => import("./volumes/AttachVolume")),
  "detach-volume": about("volumes", () => import("./volumes/DetachVolume")),
  "snapshot-volume": about("volumes", () => import("./volumes/SnapshotVolume")),
  "snapshot-volumes": about("instances", () => import("./volumes/SnapshotVolume")),
  "replicate-volume": about("volumes", () => import("./volumes/ReplicateVolume")),
  "unblock-volume": about("volumes", () => import("./volumes/UnblockVolume")),
};
