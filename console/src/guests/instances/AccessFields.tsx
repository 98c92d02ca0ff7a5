import type { ReactNode } from "react";
import { Link } from "react-router";
import { FieldRow } from "~/platform/ui/Field";
import { useAccess } from "./useAccess";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** Fields for the private network and the SSH keypair of instances, in a cloud if one is given. */
export function AccessFields({ cloud = "" }: { cloud?: string }) {
  const form = useEnclosingForm<"CreateInstanceRequest" | "CreateClusterRequest">();
  const { networks, keypairs, lacksNetwork, lacksKeypair } = useAccess(cloud);
  return (
    <FieldRow>
      <form.Select
        name="backendNetwork"
        label="Private network"
        hint={lacksNetwork ? MAKE : undefined}
        none={cloud === "" ? "None" : "The cloud's default"}
        choices={networks}
      />
      <form.Select
        name="keypair"
        label="Keypair"
        hint={lacksKeypair ? MAKE : undefined}
        none="None"
        choices={keypairs}
      />
    </FieldRow>
  );
}

const MAKE: ReactNode = (
  <>
    There is none yet. <Link to="/clusters/self/secrets">Make one</Link>
  </>
);
