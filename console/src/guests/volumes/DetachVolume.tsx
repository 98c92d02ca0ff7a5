import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAttachment } from "./useAttachment";

export default function DetachVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const action = useAttachment(
    sender("POST", apiPath("volumes/{volume}:detach", item.id)),
    "detach",
    onClose,
  );
  const all = [item.instanceName, ...(item.sharedWith ?? [])].join(" and ");
  return (
    <FormDialog
      title={`Detach ${item.name}`}
      submit="Detach volume"
      action={action}
      onClose={onClose}
    >
      <p>
        The volume keeps its data.{" "}
        {item.path === ""
          ? `Unmount it in ${item.instanceName} first, or recent writes may be lost.`
          : `It is detached from ${all}, which must be stopped.`}
      </p>
    </FormDialog>
  );
}
