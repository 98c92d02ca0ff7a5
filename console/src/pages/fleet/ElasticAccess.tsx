import type { Elastic } from "~/api/types/cluster";
import { DomainStatus } from "~/forms/DomainStatus";
import { CopyLine } from "~/ui/Copy";
import { Fact, Facts } from "~/ui/Facts";
import { State } from "~/ui/State";
import { hostPort } from "~/ui/hostPort";

/** Shows how to reach an elastic cluster: its domains and its bastion. */
export function ElasticAccess(props: { elastic: Elastic }) {
  const { domains, bastion, instances } = props.elastic;
  const inside = instances.find(({ address }) => address !== "")?.address;
  return (
    <Facts>
      {domains.map((domain) => (
        <Fact key={domain.id} name={domain.name}>
          <DomainStatus domain={domain} />
        </Fact>
      ))}
      {bastion === null ? null : (
        <Fact name="Bastion">
          {bastion.address === "" ? (
            <State state={bastion.state} />
          ) : (
            <CopyLine
              name="Copy the SSH command for the bastion"
              text={`ssh -J root@${hostPort(bastion.address, bastion.port)} root@${inside ?? "ADDRESS"}`}
              wrap
            />
          )}
        </Fact>
      )}
    </Facts>
  );
}
