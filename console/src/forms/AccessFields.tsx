import type { ReactNode } from "react";
import { Link } from "react-router";
import type { ApiProblem } from "~/api/problem";
import { FieldRow } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { useAccess } from "./useAccess";
import { fieldError } from "./useAction";

/** Fields for the private network and the SSH keypair of instances. */
export function AccessFields(props: {
  fields: { backendNetwork: string; keypair: string };
  set(name: "backendNetwork" | "keypair"): (value: string) => void;
  problem: ApiProblem | undefined;
  /** The cloud's id; empty for the cluster's own workers. */
  cloud?: string;
}) {
  const { fields, set, problem, cloud = "" } = props;
  const { networks, keypairs, lacksNetwork, lacksKeypair } = useAccess(cloud);
  return (
    <FieldRow>
      <SelectField
        label="Private network"
        hint={lacksNetwork ? MAKE : undefined}
        value={fields.backendNetwork}
        choices={[{ value: "", label: cloud === "" ? "None" : "The cloud's default" }, ...networks]}
        onChange={set("backendNetwork")}
        error={fieldError(problem, "backendNetwork")}
      />
      <SelectField
        label="Keypair"
        hint={lacksKeypair ? MAKE : undefined}
        value={fields.keypair}
        choices={[{ value: "", label: "None" }, ...keypairs]}
        onChange={set("keypair")}
        error={fieldError(problem, "keypair")}
      />
    </FieldRow>
  );
}

const MAKE: ReactNode = (
  <>
    There is none yet. <Link to="/clusters/self/secrets">Make one</Link>
  </>
);
