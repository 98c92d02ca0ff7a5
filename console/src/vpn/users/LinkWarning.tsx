import { useState } from "react";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useItems } from "~/platform/live/hooks";
import { AcmeForm } from "~/cluster/certificates/PublicCertificate";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";

/** Warns that apps will refuse a subscription URL's certificate, and offers to order one. */
export function LinkWarning(props: { warning: string; link: string }) {
  const [ordering, setOrdering] = useState(false);
  const reason = useWriteReason();
  const acme = useItems("clusters").items.find((cluster) => cluster.self)?.acme;
  const nodes = useItems("nodes").items;
  const host = new URL(props.link).hostname.replace(/[[\]]/g, "");
  const node =
    nodes.find((each) => each.publicAddress === host) ??
    nodes.find((each) => each.roles.includes("master"));
  const ordered = acme?.names.includes(host) ? acme.problem || "One is ordered." : "";
  return (
    <>
      <Notice tone="warn" title="Most apps will refuse this subscription URL.">
        {props.warning} {ordered} Share links work without a certificate.
      </Notice>
      <Button reason={reason} onClick={() => setOrdering(true)}>
        Get a free certificate…
      </Button>
      {ordering ? (
        <AcmeForm saved={acme} naming={node && { node, host }} onClose={() => setOrdering(false)} />
      ) : null}
    </>
  );
}
