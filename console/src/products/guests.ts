import { Archive, Box, Cpu, Disc3, HardDrive, KeyRound, Network } from "lucide-react";
import { SELF } from "~/api/paths";
import { type Section, about, dialog, page, pages } from "./product";

/** The pages of containers and virtual machines. */
export const sections: Section[] = [
  {
    to: `${SELF}/instances`,
    nav: { label: "Instances", icon: Box },
    List: page(() => import("~/pages/instances/InstancesPage")),
    Item: page(() => import("~/pages/instances/InstancePage")),
  },
  {
    to: `${SELF}/images`,
    nav: { label: "Images", icon: Disc3 },
    ...pages(() => import("~/pages/images/ImagesPage")),
  },
  {
    to: `${SELF}/flavors`,
    nav: { label: "Flavors", icon: Cpu },
    ...pages(() => import("~/pages/flavors/FlavorsPage")),
  },
  {
    to: `${SELF}/networks`,
    nav: { label: "Networks", icon: Network },
    ...pages(() => import("~/pages/networks/NetworksPage")),
    search: { kind: "Network", path: "networks" },
  },
  {
    to: `${SELF}/volumes`,
    nav: { label: "Volumes", icon: HardDrive },
    List: page(() => import("~/pages/volumes/VolumesPage")),
    Item: page(() => import("~/pages/volumes/VolumePage")),
  },
  { to: `${SELF}/volumes/pools`, Item: page(() => import("~/pages/volumes/Pools"), "Item") },
  {
    to: `${SELF}/secrets`,
    nav: { label: "Secrets and keys", icon: KeyRound },
    List: page(() => import("~/pages/secrets/SecretsPage")),
    Item: page(() => import("~/pages/secrets/Secrets"), "Item"),
    search: { kind: "Secret", path: "secrets" },
  },
  {
    to: `${SELF}/secrets/keypairs`,
    Item: page(() => import("~/pages/secrets/Keypairs"), "Item"),
    search: { kind: "Keypair", path: "keypairs" },
  },
  {
    to: `${SELF}/backups`,
    nav: { label: "Backups", icon: Archive },
    List: page(() => import("~/pages/backups/BackupsPage")),
    Item: page(() => import("~/pages/backups/BackupsPage"), "Item"),
  },
];

/** The dialogs that a URL can name. */
export const dialogs = {
  "new-instance": dialog(() => import("~/forms/NewInstance")),
  "edit-instance": about("instances", () => import("~/pages/instances/EditInstance")),
  "instance-log": about("instances", () => import("~/pages/instances/InstanceLog")),
  "clone-instance": about("instances", () => import("~/pages/instances/CloneInstance")),
  "snapshot-instance": about("instances", () => import("~/forms/SnapshotInstance")),
  "migrate-instance": about("instances", () => import("~/pages/instances/MigrateInstance")),
  "unblock-instance": about("instances", () => import("~/pages/instances/UnblockInstance")),
  "delete-instance": about("instances", () => import("~/pages/instances/DeleteInstance")),
  "new-volume": dialog(() => import("~/pages/volumes/NewVolume")),
  "grow-volume": about("volumes", () => import("~/pages/volumes/GrowVolume")),
  "attach-volume": about("volumes", () => import("~/pages/volumes/AttachVolume")),
  "detach-volume": about("volumes", () => import("~/pages/volumes/DetachVolume")),
  "snapshot-volume": about("volumes", () => import("~/pages/volumes/SnapshotVolume")),
  "replicate-volume": about("volumes", () => import("~/pages/volumes/ReplicateVolume")),
  "unblock-volume": about("volumes", () => import("~/pages/volumes/UnblockVolume")),
  "delete-volume": about("volumes", () => import("~/pages/volumes/DeleteVolume")),
};
