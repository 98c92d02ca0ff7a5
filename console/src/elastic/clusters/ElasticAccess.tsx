import { sizeOf } from "~/guests/instances/guest";
import { FactCard } from "~/platform/kinds/KindPage";
import { CopyLine } from "~/platform/ui/Copy";
import { Fact } from "~/platform/ui/Facts";
import { hostPort } from "~/platform/ui/hostPort";
import { State } from "~/platform/ui/State";
import { tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { type ElasticCluster, namesOf } from "./elastic";

/** Shows what an elastic cluster runs and how to reach it. */
export function ElasticAccess({ cluster }: { cluster: ElasticCluster }) {
  const { elastic } = cluster;
  const { balancers, bastion, instances, stack, cpuMillis, memoryBytes } = elastic;
  const inside = instances.find(({ address }) => address !== "")?.address;
  const worker = instances[0]?.nodeAddress;
  const names = namesOf(elastic);
  return (
    <FactCard title="Details">
      {names.length === 0 ? null : (
        <Fact name="DNS names">
          {names.map((name) => (
            <div key={name}>{name}</div>
          ))}
        </Fact>
      )}
      {elastic.internalNames.length === 0 ? null : (
        <Fact name="Names in its network">
          {elastic.internalNames.map((name) => (
            <div key={name}>{name}</div>
          ))}
        </Fact>
      )}
      {balancers.map(({ id, address, port, nodeName, serves, why }) => (
        <Fact key={id} name="Load balancer">
          <State
            state={serves ? "Active" : "Unavailable"}
            label={address === "" ? "No address yet" : hostPort(address, port)}
          />
          <div className={t["muted"]}>
            {serves ? "In service" : "Not in service"} on {nodeName}. {why}
          </div>
        </Fact>
      ))}
      {elastic.hostPorts.map(({ address, outside, inside: port, protocol }) => (
        <Fact key={`${outside}/${protocol}`} name="Host port">
          {address ? `${address}:${outside}` : worker ? hostPort(worker, outside) : outside} →{" "}
          {port} ({protocol.toUpperCase()})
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
      {elastic.nextRunAt ? (
        <Fact name="Schedule">
          <code>{elastic.cron}</code>, next {exact(elastic.nextRunAt)}
        </Fact>
      ) : null}
      {elastic.volumes.map(({ id, name, path, readOnly }) => (
        <Fact key={id} name="Volume">
          {name} at <code>{path}</code>
          {readOnly ? ", read-only" : ""}
        </Fact>
      ))}
      {elastic.hostFolders.map((folder) => (
        <Fact key={folder} name="Host folder">
          <code>{folder}</code>
          <div>
            This data is not protected, and is in no backup. The service stays on its worker.
          </div>
        </Fact>
      ))}
      <Fact name="Image">{elastic.imageName}</Fact>
      {typeof cpuMillis === "number" && typeof memoryBytes === "number" ? (
        <Fact name="Size">{sizeOf({ cpuMillis, memoryBytes })}</Fact>
      ) : (
        <Fact name="Flavor">{elastic.flavorName}</Fact>
      )}
      {stack === null ? null : (
        <Fact name="Stack">
          {stack.name}
          {stack.id === "" ? null : <CopyLine name="Copy the stack's id" text={stack.id} />}
        </Fact>
      )}
      <Fact name="Id">
        <code>{cluster.id}</code>
      </Fact>
    </FactCard>
  );
}
