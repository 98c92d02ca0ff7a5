import { FieldRow } from "~/platform/ui/Field";
import { useEnclosingForm } from "~/platform/forms/useForm";

const CAPABILITIES = [
  { value: [], label: "None" },
  { value: ["NET_RAW"], label: "NET_RAW", hint: "Raw sockets, as for tcpdump." },
  { value: ["MKNOD"], label: "MKNOD", hint: "Creating device files." },
  { value: ["MKNOD", "NET_RAW"], label: "Both" },
  { value: ["NEW_PRIVILEGES"], label: "NEW_PRIVILEGES", hint: "Setuid programs, such as sudo." },
  { value: ["NET_RAW", "NEW_PRIVILEGES"], label: "NET_RAW and NEW_PRIVILEGES" },
  { value: ["MKNOD", "NEW_PRIVILEGES"], label: "MKNOD and NEW_PRIVILEGES" },
  { value: ["MKNOD", "NET_RAW", "NEW_PRIVILEGES"], label: "All three" },
];

/** What a container may do beyond the restricted default. */
export function PrivilegeFields() {
  const form = useEnclosingForm<"CreateInstanceRequest" | "CreateClusterRequest">();
  return (
    <FieldRow>
      <form.Select name="capabilities" label="Extra capabilities" choices={CAPABILITIES} />
      <form.Text name="maxProcesses" label="Process limit" />
    </FieldRow>
  );
}
