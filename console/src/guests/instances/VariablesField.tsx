import { useState } from "react";
import { variables } from "~/platform/forms/codecs";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** Edits the variables of a container, of which the master shows only the names. */
export function VariablesField({ names }: { names: readonly string[] | undefined }) {
  const form = useEnclosingForm<"UpdateInstanceRequest" | "UpdateClusterRequest">();
  const [known] = useState(names);
  return (
    <form.Area
      name="environment"
      label="Environment"
      as={variables(known)}
      optional
      mono
      placeholder="MODE=production"
      hint="NAME=VALUE sets a variable, a name alone keeps it, and deleting a line removes it."
    />
  );
}
