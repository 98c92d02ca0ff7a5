import { Globe, Plus } from "lucide-react";
import { Link } from "react-router";
import { sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Domain } from "~/platform/api/types/cluster";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { EditDomain } from "./EditDomain";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { type Kind, editAction, removeAction } from "~/platform/kinds/kind";
import { KindTable } from "~/platform/kinds/KindList";
import { itemPage } from "~/platform/kinds/kindPages";
import { useItem, useItems } from "~/platform/live/hooks";
import { useStreamed } from "~/platform/live/useList";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { Skeleton } from "~/platform/ui/Skeleton";
import { showToast } from "~/platform/ui/toasts";
import { DomainStatus } from "./DomainStatus";
import styles from "~/elastic/clusters/Elastic.module.css";

const PASSED_THROUGH = "TLS is passed through, so the application has the certificate.";

const DOMAINS: Kind<Domain> = {
  noun: "Domain",
  path: `${SELF}/domains`,
  home: "/",
  scope: "guests",
  useList: () => useStreamed("domains"),
  columns: [
    { name: "State", of: (domain) => <DomainStatus domain={domain} />, width: "grow" },
    {
      name: "Certificate",
      of: (domain) => (domain.passthrough ? "The application's" : certificateOf(domain)),
    },
    {
      name: "Plain HTTP",
      of: (domain) => (domain.allowHttp || !domain.serves ? "Allowed" : "Redirected"),
    },
    { name: "Redirects to", of: (domain) => domain.redirectTo },
  ],
  facts: [{ name: "Served by", of: (domain) => <Owner domain={domain} /> }],
  actions: [
    {
      ...editAction(EditDomain),
      reason: (domain) => (domain.passthrough ? PASSED_THROUGH : undefined),
    },
    removeAction(RemoveDomain),
  ],
};

export const Item = itemPage(DOMAINS);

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
      <KindTable kind={DOMAINS} label="Domains" items={domains} />
    </>
  );
}

const certificateOf = (domain: Domain) => (domain.acme ? "Automatic (ACME)" : "Your own");

function Owner({ domain }: { domain: Domain }) {
  const cluster = useItem("clusters", domain.cluster);
  const instance = useItem("instances", domain.instance);
  const to = instance
    ? `${SELF}/instances/${instance.id}`
    : `/elastic/${domain.cluster}?tab=domains`;
  return <Link to={to}>{(instance ?? cluster)?.name}</Link>;
}

function RemoveDomain({ item: domain, onClose }: { item: Domain; onClose(): void }) {
  const path = apiPath("domains/{domain}", domain.id);
  const action = useAction(sender("DELETE", path), () => {
    showToast(`${domain.name} is removed`);
    onClose();
  });
  return (
    <FormDialog
      title={`Remove ${domain.name}`}
      submit="Remove domain"
      action={action}

      onClose={onClose}
    >
      <p>The domain's certificate and key are deleted.</p>
      {domain.cluster === "" ? null : (
        <p>A cluster without any domain may become the default site for unknown names.</p>
      )}
    </FormDialog>
  );
}
