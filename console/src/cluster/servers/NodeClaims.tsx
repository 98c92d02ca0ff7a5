import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { Fact, Facts } from "~/platform/ui/Facts";
import { More } from "~/platform/ui/More";

/** What the ports and addresses of a node are used for. */
export function NodeClaims(props: { node: Node }) {
  const { id, revision } = props.node;
  const { data } = useQuery({
    queryKey: ["claims", id, revision],
    queryFn: ({ signal }) => call(apiPath("nodes/{node}/claims", id), { signal }),
    gcTime: 0,
    retry: false,
  });
  return data === undefined ? null : (
    <More label={`Ports and addresses in use (${data.items.length})`}>
      <Facts>
        {data.items.map(({ value, owner }) => (
          <Fact key={`${value} ${owner}`} name={value}>
            {owner}
          </Fact>
        ))}
      </Facts>
    </More>
  );
}
