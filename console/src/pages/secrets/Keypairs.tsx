import { apiPath } from "~/api/paths";
import type { Keypair } from "~/api/types/instance";
import { useList } from "~/live/useList";
import { TextArea } from "~/ui/Field";
import { NewPart } from "~/pages/parts/NewPart";
import { type Column, type Ends, Parts } from "~/pages/parts/Parts";
import styles from "~/pages/parts/Parts.module.css";

const COLUMNS: readonly Column<Keypair>[] = [
  {
    name: "Public key",
    of: ({ publicKey }) => (
      <code className={styles["key"]} title={publicKey}>
        {shortened(publicKey)}
      </code>
    ),
  },
];

/** Lists the SSH public keys for instances. */
export function Keypairs() {
  return (
    <Parts
      title="Keypairs"
      text="SSH public keys for logging in to instances."
      add="New keypair"
      empty="There is none yet. Nobody can log in to an instance by SSH."
      list={useList(apiPath("keypairs"))}
      one={(id) => apiPath("keypairs/{keypair}", id)}
      columns={COLUMNS}
      form={NewKeypair}
    />
  );
}

/** Abbreviates a public key: "ssh-ed25519 …q7Xk2bVw9dRe anna@laptop". */
function shortened(line: string): string {
  const [type, key = "", ...comment] = line.split(" ");
  return [type, `…${key.slice(-12)}`, ...comment].join(" ");
}

function NewKeypair(props: Ends) {
  return (
    <NewPart
      {...props}
      title="New keypair"
      submit="Create keypair"
      placeholder="anna"
      path={apiPath("keypairs")}
      field="publicKey"
    >
      {(value) => (
        <TextArea
          {...value}
          label="Public key"
          hint="The contents of a .pub file from ssh-keygen."
          placeholder="ssh-ed25519 AAAA… anna@laptop"
          mono
        />
      )}
    </NewPart>
  );
}
