import { variables } from "~/platform/forms/codecs";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** Fields for an instance's user data, and for the environment if it is a container. */
export function StartFields({ container }: { container: boolean }) {
  const form = useEnclosingForm<"CreateInstanceRequest" | "CreateClusterRequest">();
  return (
    <>
      {container ? (
        <form.Area
          name="environment"
          label="Environment"
          as={variables()}
          optional
          hint="One per line. The values are never shown again."
          placeholder="MODE=production"
          mono
        />
      ) : null}
      <form.Area
        name="userData"
        label="User data"
        optional
        hint="A start-up script, or cloud-init configuration."
        placeholder="#!/bin/sh"
        mono
      />
    </>
  );
}
