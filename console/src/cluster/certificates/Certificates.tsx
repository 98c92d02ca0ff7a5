import { KeyRound } from "lucide-react";
import { useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { Confirm, type Question } from "~/platform/forms/Confirm";

import { useOperation } from "~/platform/operations/useOperation";
import { useList } from "~/platform/live/useList";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { ListState } from "~/platform/kinds/ListState";
import styles from "~/platform/ui/settings.module.css";

const USES = {
  authority: "Authority",
  provided: "Console, provided",
  console: "Console",
  node: "Node",
};
const STATES = {
  valid: "Valid",
  expiresSoon: "Expires soon",
  expired: "Expired",
  revoked: "Revoked",
};

const ROTATIONS = {
  authority: {
    title: "Rotate the CA",
    description: "Every node gets a certificate from a new CA, without downtime.",
    notice: "Existing join strings stop working.",
  },
  database: {
    title: "Rotate the database key",
    description: "The masters encrypt all rows with a new key, without downtime.",
    notice: "All masters must be up.",
  },
};

const REPLACE_KEYS: Question = {
  title: "Replace all keys",
  text: "Every node makes a new key and gets a new certificate. The old ones are revoked.",
  submit: "Replace the keys",
  done: "The nodes replace their keys",
  run: (requestId) =>
    call(apiPath("certificates:rotate"), { method: "POST", body: { what: "nodes" }, requestId }),
};

/** Lists the certificates with their expiry, and starts rotations. */
export function Certificates() {
  const { items, error } = useList(apiPath("certificates"));
  const [replacing, setReplacing] = useState(false);
  const [rotating, setRotating] = useState<keyof typeof ROTATIONS>();
  const reason = useWriteReason();
  return (
    <Card>
      <CardHead
        title="Certificates"
        text="Certificates renew automatically."
        action={
          <div className={styles["buttons"]}>
            <Button reason={reason} onClick={() => setRotating("database")}>
              Rotate the database key…
            </Button>
            <Button reason={reason} onClick={() => setRotating("authority")}>
              Rotate the CA…
            </Button>
            <Button
              icon={<KeyRound size={15} />}
              reason={reason}
              onClick={() => setReplacing(true)}
            >
              {" "}
              Replace all keys…
            </Button>
          </div>
        }
      />
      {rotating ? <Rotate what={rotating} onClose={() => setRotating(undefined)} /> : null}
      {replacing ? <Confirm {...REPLACE_KEYS} onClose={() => setReplacing(false)} /> : null}
      <ListState items={items} error={error} empty="No node has presented its certificate yet.">
        {(all) => (
          <TableFrame label="Certificates">
            <Head columns={["For", "Name", "Expires", "State", "Key"]} />
            <tbody>
              {all.map((one) => (
                <tr key={one.fingerprint + one.node}>
                  <td className={t["name"]}>{USES[one.use]}</td>
                  <td data-label="Name">{one.name || one.fingerprint.slice(0, 16)}</td>
                  <td data-label="Expires" className={t["muted"]}>
                    {exact(one.expiresAt)}
                  </td>
                  <td data-label="State">{STATES[one.state]}</td>
                  <td data-label="Key">
                    <code>{one.keyPin.slice(0, 16)}</code>
                  </td>
                </tr>
              ))}
            </tbody>
          </TableFrame>
        )}
      </ListState>
    </Card>
  );
}

function Rotate({ what, onClose }: { what: keyof typeof ROTATIONS; onClose(): void }) {
  const { title, description, notice } = ROTATIONS[what];
  const action = useOperation(sender("POST", apiPath("certificates:rotate")), onClose);
  return (
    <FormDialog
      title={title}
      description={description}
      submit="Rotate"
      action={action}
      onSubmit={() => void action.run({ what })}
      onClose={onClose}
    >
      <Notice tone="warn">{notice}</Notice>
    </FormDialog>
  );
}
