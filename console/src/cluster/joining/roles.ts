import type { Choice } from "~/platform/ui/Select";

export type RoleChoice = "worker" | "master" | "master,worker" | "witness" | "observer";

export const ROLES: readonly Choice<RoleChoice>[] = [
  { value: "worker", label: "Worker", hint: "Carries users' traffic" },
  {
    value: "master",
    label: "Master",
    hint: "Keeps the cluster's state; three survive the loss of one",
  },
  { value: "master,worker", label: "Master and worker", hint: "Both on one machine" },
  {
    value: "witness",
    label: "Witness",
    hint: "Only votes: with it, two masters survive the loss of one",
  },
  {
    value: "observer",
    label: "Observer",
    hint: "An off-site copy of the cluster that can take over if all masters are lost",
  },
];
