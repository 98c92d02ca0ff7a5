import type { ComponentType } from "react";
import { Link, useParams } from "react-router";
import { ELASTIC_PAGE, linked } from "~/platform/api/paths";
import type { Guest, Instance } from "~/platform/api/types/instance";
import { FactCard, Missing } from "~/platform/kinds/KindPage";
import { useItem, useItems } from "~/platform/live/hooks";
import { InstanceSnapshots } from "~/guests/volumes/Snapshots";
import { VolumeTable } from "~/guests/volumes/VolumeTable";
import { Fact } from "~/platform/ui/Facts";
import { Page } from "~/platform/ui/Page";
import { binary } from "~/platform/util/bytes";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { ConsoleCard } from "./console/ConsoleCard";
import { Emulation } from "./Emulation";
import { INSTANCES_PAGE, VOLUMES_PAGE, addressesOf, portsOf, typeOf } from "./guest";
import styles from "./Guests.module.css";
import { RESTART_POLICIES } from "./InstanceFields";
import { InstanceMenu } from "./InstanceMenu";
import { InstanceStatus } from "./InstanceStatus";

/** One instance: its state, hardware, network and volumes. `Footer` is for other products. */
export function InstancePage({ Footer }: { Footer: ComponentType<{ instance: Instance }> }) {
  const { id } = useParams();
  const { items, synced } = useItems("instances");
  const instance = items.find((each) => each.id === id || each.name === id);
  if (instance === undefined) {
    return <Missing what="Instance" list={INSTANCES_PAGE} synced={synced} />;
  }
  const { guest, status } = instance;
  return (
    <Page
      title={instance.name}
      text={`${typeOf(instance)}${status.nodeName === "" ? "" : ` on ${status.nodeName}`}`}
      actions={<InstanceMenu instance={instance} />}
    >
      {guest?.vm && status.node !== "" ? <Emulation node={status.node} /> : null}
      <ConsoleCard key={instance.id} instance={instance} />
      <div className={styles["cards"]}>
        <Overview instance={instance} />
        {guest ? <Hardware guest={guest} flavor={instance.flavorName} /> : null}
        {guest?.protection ? <Protection protection={guest.protection} /> : null}
        <FactCard title="Network">
          <Fact name="Addresses">
            {addressesOf(instance).map((address) => (
              <div key={address}>{address}</div>
            ))}
            {addressesOf(instance).length === 0 ? "None known" : null}
          </Fact>
          <Fact name="Private network">{instance.backendNetwork || "None"}</Fact>
          <Fact name="Ports">{portsOf(instance) || "None"}</Fact>
          {guest?.identity?.cards.map((card) => (
            <Fact key={card.mac} name={card.bridge ? `Bridge ${card.bridge}` : "Routed interface"}>
              {[card.mac, card.vlan ? `VLAN ${card.vlan}` : "", card.model]
                .filter(Boolean)
                .join(", ")}
            </Fact>
          ))}
          <Fact name="Keypair">{instance.keypair || "None"}</Fact>
          {Object.entries(instance.secrets).map(([target, secret]) => (
            <Fact key={target} name={`Secret ${secret}`}>
              {target}
            </Fact>
          ))}
        </FactCard>
      </div>
      {guest ? <Volumes instance={instance} /> : null}
      <Footer instance={instance} />
    </Page>
  );
}

function Overview(props: { instance: Instance }) {
  const { instance } = props;
  const { guest } = instance;
  const cluster = useItem("clusters", instance.cluster);
  const policy = guest && RESTART_POLICIES[guest.restartPolicy];
  return (
    <FactCard title="Overview">
      <Fact name="State">
        <InstanceStatus instance={instance} />
      </Fact>
      {instance.status.lastExit ? (
        <Fact name="Last exit">
          <div>{instance.status.lastExit.message}</div>
          <div>{exact(instance.status.lastExit.at)}</div>
        </Fact>
      ) : null}
      {cluster && linked === undefined ? (
        <Fact name="Cluster">
          <Link to={`${ELASTIC_PAGE}/${cluster.id}`}>{cluster.name}</Link>
        </Fact>
      ) : null}
      <Fact name="Image">{instance.imageName || "None"}</Fact>
      <Fact name="Class">{instance.class}</Fact>
      {policy ? <Fact name="Restarts">{policy}</Fact> : null}
      {guest?.bootOrder ? <Fact name="Boot order">{guest.bootOrder}</Fact> : null}
      <Fact name="Created">{exact(instance.createdAt)}</Fact>
    </FactCard>
  );
}

function Protection({ protection }: { protection: NonNullable<Guest["protection"]> }) {
  const { summary, replicatedAt, lastBackupAt } = protection;
  const now = useNow();
  const age = (at: string) => <span title={exact(at)}>{relative(at, now)}</span>;
  return (
    <FactCard title="Protection">
      <Fact name="If its worker is lost">{summary}</Fact>
      <Fact name="Last replication">{replicatedAt ? age(replicatedAt) : "None"}</Fact>
      <Fact name="Last backup">{lastBackupAt ? age(lastBackupAt) : "None recorded"}</Fact>
    </FactCard>
  );
}

function Hardware(props: { guest: Guest; flavor: string }) {
  const { cpuMillis, memoryBytes, diskBytes, machine } = props.guest;
  return (
    <FactCard title="Hardware">
      {props.flavor === "" ? null : <Fact name="Flavor">{props.flavor}</Fact>}
      <Fact name="Processors">{cpuMillis / 1000 || "No limit"}</Fact>
      <Fact name="Memory">{memoryBytes === 0 ? "No limit" : binary(memoryBytes)}</Fact>
      <Fact name="Disk">{diskBytes === 0 ? "No limit" : binary(diskBytes)}</Fact>
      {machine ? <Fact name="Processor model">{machine.cpuModel}</Fact> : null}
      {machine ? <Fact name="Firmware">{machine.firmware.toUpperCase()}</Fact> : null}
      {machine ? <Fact name="Disk bus">{machine.diskBus}</Fact> : null}
    </FactCard>
  );
}

function Volumes(props: { instance: Instance }) {
  const { id, guest } = props.instance;
  const volumes = useItems("volumes").items.filter(
    (each) => each.instance === id || guest?.volumes.some((mount) => mount.id === each.id),
  );
  return (
    <>
      <h2 className={styles["heading"]}>Volumes</h2>
      {volumes.length > 0 ? (
        <>
          <VolumeTable volumes={volumes} />
          <InstanceSnapshots instance={props.instance} volumes={volumes} />
        </>
      ) : (
        <p>
          None is attached. <Link to={VOLUMES_PAGE}>Create or attach a volume</Link>.
        </p>
      )}
    </>
  );
}
