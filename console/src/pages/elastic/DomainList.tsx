import { Globe, Pencil, Plus, Trash2 } from "lucide-react";
import { useState } from "react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Domain } from "~/api/types/cluster";
import { useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { EditDomain } from "~/forms/EditDomain";
import { FormDialog } from "~/forms/FormDialog";
import { useAction } from "~/forms/useAction";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Empty } from "~/ui/Empty";
import { IconButton } from "~/ui/IconButton";
import { Skeleton } from "~/ui/Skeleton";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { showToast } from "~/ui/toasts";
import { DomainStatus } from "./DomainStatus";
import styles from "./Elastic.module.css";

const PASSED_THROUGH = "TLS is passed through, so the application has the certificate.";

/** Lists the domains of an elastic cluster or a single instance, and their certificates. */
export function DomainList(props: {
  owner: { id: string; name: string };
  dialog: "domains-elastic" | "domains-instance";
  /** Why the owner cannot get a domain. */
  refusal: string | undefined;
}) {
  const { id, name } = props.owner;
  const { items, synced } = useItems("domains");
  const domains = items.filter(({ cluster, instance }) => cluster === id || instance === id);
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const [editing, setEditing] = useState<Domain>();
  const [removing, setRemoving] = useState<Domain>();
  const add = (
    <Button
      look="primary"
      icon={<Plus size={15} />}
      reason={reason ?? props.refusal}
      onClick={() => show(props.dialog, id)}
    >
      Add a domain
    </Button>
  );
  if (!synced) {
    return <Skeleton rows={1} height={72} />;
  }
  const bar = (
    <div className={styles["bar"]}>
      <h2 className={styles["heading"]}>Domains and certificates</h2>
      {add}
    </div>
  );
  if (domains.length === 0) {
    const offer = `Serve ${name} over TLS under your own name, with a certificate from Let's Encrypt or your own.`;
    // An instance has them as one section of its page, a cluster as a whole tab.
    return props.dialog === "domains-instance" ? (
      <>
        {bar}
        <p>No domain yet. {offer}</p>
      </>
    ) : (
      <Empty title="No domain yet" icon={<Globe size={18} />} action={add}>
        {offer}
      </Empty>
    );
  }
  return (
    <>
      {bar}
      <TableFrame label="Domains">
        <Head
          columns={[
            "Name",
            "State",
            "Certificate",
            "Plain HTTP",
            { name: "Actions", hidden: true },
          ]}
        />
        <tbody>
          {domains.map((domain) => (
            <tr key={domain.id}>
              <td className={t["name"]}>
                <span className={styles["long"]}>{domain.name}</span>
              </td>
              <td data-label="State" className={t["grow"]}>
                <DomainStatus domain={domain} />
              </td>
              <td data-label="Certificate">
                {domain.passthrough ? "The application's" : certificateOf(domain)}
              </td>
              <td data-label="Plain HTTP">
                {domain.allowHttp || !domain.serves ? "Allowed" : "Redirected"}
              </td>
              <td className={t["actions"]}>
                <IconButton
                  name={`Edit ${domain.name}`}
                  icon={<Pencil size={15} />}
                  reason={reason ?? (domain.passthrough ? PASSED_THROUGH : undefined)}
                  onClick={() => setEditing(domain)}
                />
                <IconButton
                  name={`Remove ${domain.name}`}
                  icon={<Trash2 size={15} />}
                  reason={reason}
                  onClick={() => setRemoving(domain)}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </TableFrame>
      {editing ? <EditDomain domain={editing} onClose={() => setEditing(undefined)} /> : null}
      {removing ? <RemoveDomain domain={removing} onClose={() => setRemoving(undefined)} /> : null}
    </>
  );
}

const certificateOf = (domain: Domain) => (domain.acme ? "Automatic (ACME)" : "Your own");

function RemoveDomain({ domain, onClose }: { domain: Domain; onClose(): void }) {
  const path = apiPath("domains/{domain}", domain.id);
  const action = useAction(
    (_: null, requestId) => call(path, { method: "DELETE", requestId }),
    () => {
      showToast(`${domain.name} is removed`);
      onClose();
    },
  );
  return (
    <FormDialog
      title={`Remove ${domain.name}`}
      submit="Remove domain"
      action={action}
      fields={[]}
      onSubmit={() => void action.run(null)}
      onClose={onClose}
    >
      <p>The domain's certificate and key are deleted.</p>
      {domain.cluster === "" ? null : (
        <p>A cluster without any domain may become the default site for unknown names.</p>
      )}
    </FormDialog>
  );
}
