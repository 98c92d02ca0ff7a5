import { KeyRound } from "lucide-react";
import { call } from "~/api/client";
import { paths } from "~/api/paths";
import type { Certificate, Operation } from "~/api/types/work";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { useAction } from "~/forms/useAction";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { Notice } from "~/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { tell } from "~/ui/toasts";
import { exact } from "~/util/time";
import { ListState } from "./ListState";
import styles from "./SettingsPage.module.css";
import { useList } from "~/live/useList";

const USES = {
  authority: "Authority",
  bought: "Console, bought",
  console: "Console",
  node: "Node",
};
const STATES = {
  valid: "Valid",
  expiresSoon: "Expires soon",
  expired: "Expired",
  revoked: "Revoked",
};

/** Until when certificates are good, and new keys for all nodes. */
export function Certificates() {
  const { items, error } = useList<Certificate>(paths.certificates);
  const rotate = useAction(start, () => tell("The nodes replace their keys"));
  return (
    <Card>
      <CardHead
        title="Certificates"
        text="Certificates renew automatically. To rotate the CA, run: covey cert rotate --ca"
        action={
          <Button
            icon={<KeyRound size={15} />}
            busy={rotate.busy}
            reason={useWriteReason()}
            onClick={() => void rotate.run(undefined)}
          >
            Replace all keys
          </Button>
        }
      />
      <Public />
      <FormProblem problem={rotate.problem} fields={[]} onAgain={() => void rotate.again()} />
      <ListState items={items} error={error} empty="No node has shown its certificate yet.">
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

/** Whether browsers trust what masters show them. */
function Public() {
  const acme = useItems("clusters").items.find((c) => c.self)?.acme;
  if (acme === undefined) {
    return null;
  }
  const names = acme.names.join(", ");
  return (
    <div className={styles["pad"]}>
      {acme.problem === "" ? null : <Notice tone="warn">{acme.problem}</Notice>}
      <Notice tone="info">
        {acme.expiresAt === null
          ? `A certificate that browsers trust is ordered for ${names}.`
          : `Browsers trust the one for ${names}. It is renewed before ${exact(acme.expiresAt)}.`}
      </Notice>
    </div>
  );
}

function start(_: undefined, requestId: string) {
  return call<Operation>(paths.certificatesRotate, {
    method: "POST",
    body: { what: "nodes" },
    requestId,
  });
}
