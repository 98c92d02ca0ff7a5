import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { TrafficSum, User } from "~/platform/api/types/vpn";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Segments } from "~/platform/ui/Segments";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Head, TableFrame } from "~/platform/ui/Table";
import { bytes } from "~/platform/util/bytes";
import { TrafficBars } from "./TrafficBars";

const PERIODS = ["7", "30", "90", "365"].map((value) => ({ value, label: `${value} days` }));
const GROUPS = { nodes: "Node", users: "User", days: "Day" } as const;
type Group = keyof typeof GROUPS;

/** Shows the traffic history of one user, or of all. */
export default function TrafficDialog(props: { item?: User; onClose(): void }) {
  const { item } = props;
  const [days, setDays] = useState("30");
  const [group, setGroup] = useState<Group>("nodes");
  const { data, error, isPending } = useTraffic(item, days);
  const groups: Group[] = item ? ["nodes", "days"] : ["nodes", "users", "days"];
  return (
    <Dialog
      title={`Traffic of ${item?.name ?? "all users"}`}
      description="Used is what counts against limits: both directions times the node's coefficient."
      place="side"
      wide
      onClose={props.onClose}
    >
      <DialogBody>
        <FieldStack>
          <Segments label="Period" value={days} choices={PERIODS} onChange={setDays} />
          {isPending ? <Skeleton rows={2} height={120} /> : null}
          {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
          {data ? (
            <>
              <TrafficBars traffic={data} />
              <Segments<Group>
                label="Group by"
                value={group}
                choices={groups.map((value) => ({
                  value,
                  label: `By ${GROUPS[value].toLowerCase()}`,
                }))}
                onChange={setGroup}
              />
              <Sums
                heading={GROUPS[group]}
                sums={group === "days" ? data.days.toReversed() : data[group]}
              />
            </>
          ) : null}
        </FieldStack>
      </DialogBody>
    </Dialog>
  );
}

export function useTraffic(user: User | undefined, days: string) {
  const query = { days: Number(days) };
  return useQuery({
    queryKey: ["traffic", user?.id, days],
    queryFn: ({ signal }) =>
      user
        ? call(apiPath("users/{user}/traffic", user.id), { query, signal })
        : call(apiPath("traffic"), { query, signal }),
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
}

function Sums(props: { heading: string; sums: readonly TrafficSum[] }) {
  const sums = props.sums.filter((sum) => sum.upBytes + sum.downBytes > 0);
  if (sums.length === 0) {
    return <p>No traffic in this period.</p>;
  }
  return (
    <TableFrame label={`Traffic by ${props.heading.toLowerCase()}`}>
      <Head columns={[props.heading, "Up", "Down", "Used"]} />
      <tbody>
        {sums.map((sum) => (
          <tr key={sum.name}>
            <td>{sum.name}</td>
            <td data-label="Up">{bytes(sum.upBytes)}</td>
            <td data-label="Down">{bytes(sum.downBytes)}</td>
            <td data-label="Used">{bytes(sum.usedBytes)}</td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}
