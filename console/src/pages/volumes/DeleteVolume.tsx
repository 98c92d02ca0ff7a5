import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { RemoveDialog } from "~/forms/RemoveDialog";
import { Check } from "~/ui/CheckList";
import { Notice } from "~/ui/Notice";

/** Deletes a volume; one that holds data only after a confirmation. */
export default function DeleteVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const [force, setForce] = useState(false);
  return (
    <RemoveDialog
      kind="volumes"
      item={item}
      title={`Delete volume ${item.name}`}
      submit="Delete volume"
      path={apiPath("volumes/{volume}", item.id)}
      query={force ? { force } : {}}
      stays={`${item.name} is being deleted`}
      reason={item.holdsData && !force ? "Confirm that its data can be deleted." : undefined}
      onClose={onClose}
    >
      {item.holdsData ? (
        <>
          <Notice tone="warn" title="This volume holds data.">
            Deleting it also deletes its snapshots and its replica. You cannot undo this.
          </Notice>
          <Check label="Delete its data" checked={force} onChange={setForce} />
        </>
      ) : (
        <p>Nothing was ever written to this volume.</p>
      )}
    </RemoveDialog>
  );
}
