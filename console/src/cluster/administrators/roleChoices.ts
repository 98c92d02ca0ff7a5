import type { Permission } from "~/platform/api/types/shared";
import type { Choice } from "~/platform/ui/Select";

export const ROLE_CHOICES: readonly Choice<Permission>[] = [
  { value: "admin", label: "Admin", hint: "May do everything" },
  { value: "operator", label: "Operator", hint: "Runs instances and elastic clusters" },
  { value: "support", label: "Support", hint: "Manages VPN users" },
  { value: "viewer", label: "Viewer", hint: "Sees everything and changes nothing" },
  { value: "reseller", label: "Reseller", hint: "Sees and manages only their own users" },
];
