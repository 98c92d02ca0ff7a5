import { apiPath, clusterPath } from "~/api/paths";
import type { Meta } from "~/api/types/shared";
import type { Closes } from "~/kinds/kind";
import { RemoveDialog } from "./RemoveDialog";

type Props = Closes & { item: Meta };

export function MakeWorker(props: Props) {
  const { id, name } = props.item;
  return (
    <RemoveDialog
      {...props}
      kind="nodes"
      title={`Make ${name} a worker`}
      submit="Make it a worker"
      path={apiPath("masters/{node}", id)}
      planned
      stays={`${name} becomes a worker`}
    />
  );
}

export function DeleteElastic(props: Props) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("cluster", props.item)}
      kind="clusters"
      path={clusterPath(props.item.id)}
      planned
    />
  );
}

export function DeleteInbound(props: Props) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("inbound", props.item)}
      kind="inbounds"
      path={apiPath("inbounds/{inbound}", props.item.id)}
      planned
    />
  );
}

export function DeleteRoute(props: Props) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("route", props.item)}
      kind="routes"
      path={apiPath("routes/{route}", props.item.id)}
      planned
    />
  );
}

export function DeleteUser(props: Props) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("user", props.item)}
      kind="users"
      path={apiPath("users/{user}", props.item.id)}
    >
      <p>
        The user is disconnected immediately and the subscription URL stops working. Their usage
        remains only in the totals.
      </p>
    </RemoveDialog>
  );
}

function deleting(noun: string, item: Meta) {
  return { title: `Delete ${noun} ${item.name}`, submit: `Delete ${noun}` };
}
