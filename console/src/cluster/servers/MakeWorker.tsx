import { apiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog } from "~/platform/forms/RemoveDialog";

export default function MakeWorker(props: Closes & { item: Meta }) {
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
