import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Operation } from "~/platform/api/types/work";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormFrame } from "~/platform/forms/FormFrame";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useLive } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { fieldStack } from "~/platform/ui/Field";
import { exact } from "~/platform/util/time";

/** The field for an operation's confirmation code. */
export function CodeField({ item }: { item: Operation }) {
  const { store } = useLive();
  const reason = useWriteReason("operation");
  const form = useForm("ConfirmOperationRequest");
  const action = useAction(
    sender("POST", apiPath("operations/{operation}:confirm", item.id)),
    (next) => store.put("operations", next),
  );
  const hint =
    `Eight digits, emailed if mail is set up. Valid until ` +
    `${exact(item.confirmation?.until ?? item.createdAt)}. As root on the ` +
    `active master: covey operation show ${item.id} --code`;
  const begin = (
    <Button
      look="primary"
      type="submit"
      busy={action.busy}
      reason={reason ?? (form.values.code === "" ? "Type the code." : undefined)}
    >
      Begin
    </Button>
  );
  return (
    <FormFrame className={fieldStack} form={form} action={action} footer={begin}>
      <form.Text name="code" label="Code" hint={hint} inputMode="numeric" mono />
    </FormFrame>
  );
}
