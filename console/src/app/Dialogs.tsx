import { type ComponentType, Suspense, lazy } from "react";
import { apiPath, clusterPath } from "~/api/paths";
import { RemoveDialog } from "~/forms/RemoveDialog";
import { RemoveNode } from "~/forms/RemoveNode";
import { useItem } from "~/live/hooks";
import type { KindName, Kinds } from "~/live/store";
import type { OpenDialog } from "./useDialog";

type Form<P> = ComponentType<P & { onClose(): void }>;

const PLAIN: Record<string, Form<{ id: string }>> = {
  connect: lazy(() => import("~/forms/ConnectServer")),
  "connect-cluster": lazy(() => import("~/forms/ConnectCluster")),
  "link-cluster": lazy(() => import("~/forms/LinkCluster")),
  join: lazy(() => import("~/forms/AddNode")),
  "new-inbound": lazy(() => import("~/forms/NewInbound")),
  "inbound-rules": about("inbounds", () => import("~/forms/InboundRules")),
  "inbound-connections": about("inbounds", () => import("~/forms/SearchConnections")),
  "new-elastic": lazy(() => import("~/forms/NewElastic")),
  "new-instance": lazy(() => import("~/forms/NewInstance")),
  traffic: lazy(() => import("~/pages/users/TrafficDialog")),
  "new-volume": lazy(() => import("~/pages/volumes/NewVolume")),
  "import-panel": lazy(() => import("~/forms/ImportPanel")),
  "new-route": lazy(() => import("~/forms/NewRoute")),
  "new-user": lazy(() => import("~/forms/NewUser")),
};

/** Dialogs for one instance, volume or elastic cluster. */
const GUESTS: Record<string, ComponentType<{ id: string; onClose(): void }>> = {
  "instance-log": about("instances", () => import("~/pages/instances/InstanceLog")),
  "clone-instance": about("instances", () => import("~/pages/instances/CloneInstance")),
  "snapshot-instance": about("instances", () => import("~/forms/SnapshotInstance")),
  "edit-instance": about("instances", () => import("~/pages/instances/EditInstance")),
  "migrate-instance": about("instances", () => import("~/pages/instances/MigrateInstance")),
  "delete-instance": about("instances", () => import("~/pages/instances/DeleteInstance")),
  "snapshot-elastic": about("clusters", () => import("~/forms/SnapshotRollout")),
  "grow-volume": about("volumes", () => import("~/pages/volumes/GrowVolume")),
  "attach-volume": about("volumes", () => import("~/pages/volumes/AttachVolume")),
  "unblock-instance": about("instances", () => import("~/pages/instances/UnblockInstance")),
  "unblock-volume": about("volumes", () => import("~/pages/volumes/UnblockVolume")),
  "detach-volume": about("volumes", () => import("~/pages/volumes/DetachVolume")),
  "snapshot-volume": about("volumes", () => import("~/pages/volumes/SnapshotVolume")),
  "replicate-volume": about("volumes", () => import("~/pages/volumes/ReplicateVolume")),
  "delete-volume": about("volumes", () => import("~/pages/volumes/DeleteVolume")),
};

/** Lazy-loads a dialog and passes it the live resource that the URL names. */
function about<K extends KindName>(
  kind: K,
  load: () => Promise<{ default: ComponentType<{ item: Kinds[K]; onClose(): void }> }>,
) {
  const Loaded = lazy(load);
  return function AboutItem(props: { id: string; onClose(): void }) {
    const item = useItem(kind, props.id);
    return item === undefined ? null : <Loaded item={item} onClose={props.onClose} />;
  };
}

const AccessElastic = lazy(() => import("~/forms/AccessElastic"));
const BalancerSettings = lazy(() => import("~/forms/BalancerSettings"));
const AddDomain = lazy(() => import("~/forms/AddDomain"));
const EditInbound = lazy(() => import("~/forms/EditInbound"));
const EditNode = lazy(() => import("~/forms/EditNode"));
const PrepareNode = lazy(() => import("~/forms/PrepareNode"));
const AddFallback = lazy(() => import("~/forms/AddFallback"));
const EditRoute = lazy(() => import("~/forms/EditRoute"));
const EditUser = lazy(() => import("~/forms/EditUser"));
const UnlinkCluster = lazy(() => import("~/forms/UnlinkCluster"));
const MakeMaster = lazy(() => import("~/forms/MakeMaster"));
const TrafficDialog = lazy(() => import("~/pages/users/TrafficDialog"));
const DevicesDialog = lazy(() => import("~/pages/users/DevicesDialog"));
const RevokeUser = lazy(() => import("~/forms/RevokeUser"));
const RolloutCluster = lazy(() => import("~/forms/RolloutCluster"));
const SizeElastic = lazy(() => import("~/forms/SizeElastic"));
const UserLink = lazy(() => import("~/forms/UserLink"));
const OperationDialog = lazy(() => import("~/pages/operations/OperationDialog"));

/** Renders the dialog that the URL names. */
export default function Dialogs(props: { open: OpenDialog; onClose(): void }) {
  const { open, onClose: close } = props;
  const Plain = PLAIN[open.kind] ?? GUESTS[open.kind];
  return (
    <Suspense fallback={null}>
      {Plain === undefined ? (
        <About key={`${open.kind}:${open.id}`} open={open} onClose={close} />
      ) : (
        <Plain key={open.id} id={open.id} onClose={close} />
      )}
    </Suspense>
  );
}

const ABOUT: Record<string, KindName> = {
  "delete-cluster": "clusters",
  "delete-elastic": "clusters",
  "size-elastic": "clusters",
  "domains-elastic": "clusters",
  "domains-instance": "instances",
  "access-elastic": "clusters",
  "balancer-elastic": "clusters",
  "rollout-cluster": "clusters",
  "forget-cluster": "clusters",
  "edit-inbound": "inbounds",
  "delete-inbound": "inbounds",
  "edit-route": "routes",
  "add-fallback": "routes",
  "delete-route": "routes",
  "edit-user": "users",
  "delete-user": "users",
  "user-link": "users",
  "user-traffic": "users",
  "user-devices": "users",
  "revoke-user": "users",
  "edit-node": "nodes",
  "prepare-node": "nodes",
  "delete-node": "nodes",
  "make-master": "nodes",
  "make-worker": "nodes",
  operation: "operations",
};

function About(props: { open: OpenDialog; onClose(): void }) {
  const { open, onClose } = props;
  const kind = ABOUT[open.kind];
  const item = useItem(kind ?? "nodes", open.id);
  if (kind === undefined || item === undefined) {
    return null;
  }
  switch (open.kind) {
    case "edit-inbound":
      return <EditInbound item={item as Kinds["inbounds"]} onClose={onClose} />;
    case "add-fallback":
      return <AddFallback item={item as Kinds["routes"]} onClose={onClose} />;
    case "edit-route":
      return <EditRoute item={item as Kinds["routes"]} onClose={onClose} />;
    case "edit-user":
      return <EditUser item={item as Kinds["users"]} onClose={onClose} />;
    case "user-link":
      return <UserLink item={item as Kinds["users"]} onClose={onClose} />;
    case "user-traffic":
      return <TrafficDialog item={item as Kinds["users"]} onClose={onClose} />;
    case "user-devices":
      return <DevicesDialog item={item as Kinds["users"]} onClose={onClose} />;
    case "revoke-user":
      return <RevokeUser item={item as Kinds["users"]} onClose={onClose} />;
    case "edit-node":
      return <EditNode item={item as Kinds["nodes"]} onClose={onClose} />;
    case "prepare-node":
      return <PrepareNode item={item as Kinds["nodes"]} onClose={onClose} />;
    case "make-master":
      return <MakeMaster item={item as Kinds["nodes"]} onClose={onClose} />;
    case "make-worker":
      return (
        <RemoveDialog
          kind="nodes"
          item={item}
          title={`Make ${item.name} a worker`}
          submit="Make it a worker"
          path={apiPath("masters/{node}", item.id)}
          planned
          stays={`${item.name} becomes a worker`}
          onClose={onClose}
        />
      );
    case "delete-cluster":
    case "forget-cluster":
      return (
        <UnlinkCluster
          item={item as Kinds["clusters"]}
          forget={open.kind === "forget-cluster"}
          onClose={onClose}
        />
      );
    case "size-elastic":
      return <SizeElastic item={item as Kinds["clusters"]} onClose={onClose} />;
    case "domains-elastic":
    case "domains-instance":
      return <AddDomain item={item as Kinds["clusters" | "instances"]} onClose={onClose} />;
    case "access-elastic":
      return <AccessElastic item={item as Kinds["clusters"]} onClose={onClose} />;
    case "balancer-elastic":
      return <BalancerSettings item={item as Kinds["clusters"]} onClose={onClose} />;
    case "rollout-cluster":
      return <RolloutCluster item={item as Kinds["clusters"]} onClose={onClose} />;
    case "delete-elastic":
      return (
        <RemoveDialog
          kind="clusters"
          item={item}
          title={`Delete cluster ${item.name}`}
          submit="Delete cluster"
          path={clusterPath(item.id)}
          planned
          onClose={onClose}
        />
      );
    case "operation":
      return <OperationDialog item={item as Kinds["operations"]} onClose={onClose} />;
    default:
      return <Removal kind={kind} item={item} onClose={onClose} />;
  }
}

function Removal<K extends KindName>(props: { kind: K; item: Kinds[K]; onClose(): void }) {
  const { kind, item, onClose } = props;
  const common = { kind, item, onClose };
  if (kind === "nodes") {
    return <RemoveNode item={item} onClose={onClose} />;
  }
  if (kind === "inbounds") {
    return (
      <RemoveDialog
        {...common}
        title={`Delete inbound ${item.name}`}
        submit="Delete inbound"
        path={apiPath("inbounds/{inbound}", item.id)}
        planned
      />
    );
  }
  if (kind === "routes") {
    return (
      <RemoveDialog
        {...common}
        title={`Delete route ${item.name}`}
        submit="Delete route"
        path={apiPath("routes/{route}", item.id)}
        planned
      />
    );
  }
  return (
    <RemoveDialog
      {...common}
      title={`Delete user ${item.name}`}
      submit="Delete user"
      path={apiPath("users/{user}", item.id)}
    >
      <p>
        The user is disconnected immediately and the subscription link stops working. Their usage
        remains only in the totals.
      </p>
    </RemoveDialog>
  );
}
