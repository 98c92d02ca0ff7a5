import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Trash } from "~/platform/api/types/cluster";
import { DataLoss } from "~/platform/forms/DataLoss";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useLocalForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { showToast } from "~/platform/ui/toasts";
import { plural } from "~/platform/util/words";
import { amount } from "./entries";

const WORD = "forever";

/** Erases one entry or all, once the user has typed a word that no other dialog asks for. */
export function EmptyTrash(props: Closes & { only: Trash | undefined; all: readonly Trash[] }) {
  const { only, onClose } = props;
  const doomed = only ? [only] : props.all;
  const form = useLocalForm({ typed: "" });
  const action = useAction(sender("POST", apiPath("trash:empty")), ({ entries }) => {
    showToast(`${plural(entries, "entry", "entries")} erased`);
    onClose();
  });
  const left = doomed.filter(({ cause }) => cause === "failover" || cause === "clusterRestore");
  const losses = [`This erases ${amount(doomed)}.`];
  if (left.length > 0) {
    losses.push(
      `A failover or a restore of the cluster has left behind ${left.map(({ name }) => name).join(", ")}. Those writes may exist nowhere else.`,
    );
  }
  return (
    <FormDialog
      scope="other"
      title={only ? `Erase ${only.kind} ${only.name}` : "Empty the trash"}
      submit="Erase forever"
      form={form}
      action={action}
      onSubmit={() => action.run({ name: only?.id, forever: true })}
      onClose={onClose}
    >
      <DataLoss losses={losses} />
      <form.Text
        name="typed"
        label={`Type “${WORD}” to confirm`}
        validate={(typed) => (typed.trim() === WORD ? undefined : `Type “${WORD}”.`)}
      />
    </FormDialog>
  );
}
