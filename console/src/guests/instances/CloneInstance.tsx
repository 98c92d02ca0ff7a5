import { apiPath } from "~/platform/api/paths";
import type { Instance } from "~/platform/api/types/instance";
import { CopyDialog } from "./CopyDialog";

export default function CloneInstance(props: { item: Instance; onClose(): void }) {
  const { id, name } = props.item;
  return (
    <CopyDialog
      title={`Clone ${name}`}
      description="Copies it with its volumes, also while it runs. The copy gets its own address."
      submit="Clone"
      name={`${name}-copy`}
      path={apiPath("instances/{instance}:clone", id)}
      onClose={props.onClose}
    />
  );
}
