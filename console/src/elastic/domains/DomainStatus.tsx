import type { Domain } from "~/platform/api/types/cluster";
import { State } from "~/platform/ui/State";
import { tableStyles as t } from "~/platform/ui/Table";
import { day } from "~/platform/util/time";

/** Shows a domain's certificate state, its expiry and any error. */
export function DomainStatus(props: { domain: Domain }) {
  const { serves, acme, expiresAt, why } = props.domain;
  const until = expiresAt === null ? "" : `${acme ? "Renewed before" : "Until"} ${day(expiresAt)}`;
  return (
    <div>
      <State
        state={serves ? "Served by TLS" : "No certificate yet"}
        label={serves ? "Served by TLS" : "No certificate yet"}
        tone={serves ? "ok" : "warn"}
      />
      <div className={t["muted"]}>{why || until}</div>
    </div>
  );
}
