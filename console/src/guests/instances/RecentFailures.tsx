import { ScrollText } from "lucide-react";
import { useEffect } from "react";
import { apiPath } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import { useList } from "~/platform/live/useList";
import { IconButton } from "~/platform/ui/IconButton";
import { More } from "~/platform/ui/More";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { useParam } from "~/platform/util/useParam";
import InstanceLog from "./InstanceLog";

const COLUMNS = [
  "Name",
  "Reason",
  "Failed",
  "Worker",
  "Image",
  { name: "Log", hidden: true },
] as const;

/** Instances that failed within a day, including deleted ones. */
export function RecentFailures() {
  const { items = [], again } = useList(apiPath("instance-failures"));
  const [shown, show] = useParam("failure");
  // No stream carries failures, so they are reloaded when an instance changes state.
  const states = useItems("instances")
    .items.map(({ status }) => status.state)
    .join();
  useEffect(again, [again, states]);
  const selected = items.find(({ id }) => id === shown);
  if (items.length === 0) {
    return null;
  }
  return (
    <>
      <More label={`Recent failures (${items.length})`}>
        <TableFrame label="Recent failures">
          <Head columns={COLUMNS} />
          <tbody>
            {items.map((failure) => (
              <tr key={failure.id}>
                <td>{failure.name}</td>
                <td data-label="Reason" className={t["grow"]}>
                  {failure.reason}
                </td>
                <td data-label="Failed">{exact(failure.at)}</td>
                <td data-label="Worker">{failure.nodeName}</td>
                <td data-label="Image">{failure.imageName}</td>
                <td className={t["actions"]}>
                  <IconButton
                    name={`Log of ${failure.name}`}
                    icon={<ScrollText size={15} />}
                    onClick={() => show(failure.id)}
                  />
                </td>
              </tr>
            ))}
          </tbody>
        </TableFrame>
      </More>
      {selected ? <InstanceLog item={selected} ended onClose={() => show(null)} /> : null}
    </>
  );
}
