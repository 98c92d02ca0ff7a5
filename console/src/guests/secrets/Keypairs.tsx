import { sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Keypair } from "~/platform/api/types/instance";
import { TRIMMED } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { usePost } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";
import { type Closes, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { CopyLine } from "~/platform/ui/Copy";
import styles from "./Keypairs.module.css";

/** The SSH public keys for instances. */
export const { List: Keypairs, Item } = kindPages<Keypair>({
  noun: "Keypair",
  title: "Keypairs",
  text: "SSH public keys for logging in to instances.",
  empty: "There is none yet. Nobody can log in to an instance by SSH.",
  path: `${SELF}/secrets/keypairs`,
  home: `${SELF}/secrets`,
  scope: "guests",
  useList: () => useList(apiPath("keypairs")),
  columns: [
    {
      name: "Public key",
      of: ({ publicKey }) => (
        <code className={styles["key"]} title={publicKey}>
          {shortened(publicKey)}
        </code>
      ),
    },
  ],
  facts: [
    { name: "Whole key", of: (key) => <CopyLine name="Copy key" text={key.publicKey} wrap /> },
  ],
  create: { label: "New keypair", form: NewKeypair },
  actions: [removeConfirmed((id) => apiPath("keypairs/{keypair}", id))],
});

/** Abbreviates a public key: "ssh-ed25519 …q7Xk2bVw9dRe anna@laptop". */
function shortened(line: string): string {
  const [type, key = "", ...comment] = line.split(" ");
  return [type, `…${key.slice(-12)}`, ...comment].join(" ");
}

function NewKeypair({ onClose }: Closes) {
  const form = useForm("CreateKeypairRequest");
  const action = usePost(sender("POST", apiPath("keypairs")), onClose);
  return (
    <FormDialog
      title="New keypair"
      submit="Create keypair"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="anna" />
      <form.Area
        name="publicKey"
        label="Public key"
        as={TRIMMED}
        hint="The contents of a .pub file from ssh-keygen."
        placeholder="ssh-ed25519 AAAA… anna@laptop"
        mono
      />
    </FormDialog>
  );
}
