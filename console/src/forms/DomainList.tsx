import { Trash2 } from "lucide-react";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { Domain } from "~/api/types/cluster";
import { useWriteReason } from "~/app/useWriteReason";
import { IconButton } from "~/ui/IconButton";
import { Notice } from "~/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { DomainStatus } from "./DomainStatus";
import { removeNow } from "./removeNow";

/** Lists an elastic cluster's domains; renders nothing if there are none. */
export function DomainList(props: {
  cluster: string;
  domains: readonly Domain[] | undefined;
  error: unknown;
  onRemoved(): void;
}) {
  const { cluster, domains = [], error, onRemoved } = props;
  const reason = useWriteReason();
  if (error) {
    return <Notice tone="bad">{asProblem(error).detail}</Notice>;
  }
  return domains.length === 0 ? null : (
    <TableFrame label="Domains">
      <Head columns={["Name", "State", { name: "Actions", hidden: true }]} />
      <tbody>
        {domains.map((domain) => (
          <tr key={domain.id}>
            <td className={t["name"]}>{domain.name}</td>
            <td className={t["grow"]}>
              <DomainStatus domain={domain} />
            </td>
            <td className={t["actions"]}>
              <IconButton
                name={`Remove ${domain.name}`}
                icon={<Trash2 size={15} />}
                reason={reason}
                onClick={() =>
                  void removeNow(
                    domain.name,
                    apiPath(
                      "/v1/clusters/{name}/{id}/domains/{domain}",
                      "linked",
                      cluster,
                      domain.id,
                    ),
                    onRemoved,
                  )
                }
              />
            </td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}
