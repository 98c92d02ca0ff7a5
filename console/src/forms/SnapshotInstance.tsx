import { useCallback } from "react";
import { call } from "~/api/client";
import { paths } from "~/api/paths";
import type { Instance } from "~/api/types/instance";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { TextField } from "~/ui/Field";
import { FormDialog } from "./FormDialog";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

/** Makes an image of what is on an instance's disk; the operation is shown as it goes on. */
export default function SnapshotInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const [fields, set] = useFields({ name: `${item.name}-image` });
  const send = useCallback(
    (body: { name: string }, requestId: string) =>
      call<Operation>(paths.instanceSnapshots(item.id), { method: "POST", body, requestId }),
    [item.id],
  );
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      show("operation", operation.id);
    },
    [store, show],
  );
  const action = useAction(send, done);
  return (
    <FormDialog
      title={`Make an image of ${item.name}`}
      description="The instance is paused while its disk is copied."
      submit="Make image"
      action={action}
      fields={["name"]}
      onSubmit={() => void action.run({ name: fields.name.trim() })}
      onClose={onClose}
    >
      <TextField
        label="Name of the image"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
    </FormDialog>
  );
}
