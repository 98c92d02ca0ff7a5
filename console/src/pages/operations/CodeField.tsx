import { type FormEvent, useCallback, useState } from "react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Operation } from "~/api/types/work";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { useAction } from "~/forms/useAction";
import { useLive } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { FieldStack, TextField } from "~/ui/Field";
import { exact } from "~/util/time";

/** The field for an operation's confirmation code. */
export function CodeField(props: { item: Operation }) {
  const { item } = props;
  const { store } = useLive();
  const reason = useWriteReason("operation");
  const [code, setCode] = useState("");
  const send = useCallback(
    (given: string, requestId: string) =>
      call(apiPath("operations/{operation}:confirm", item.id), {
        method: "POST",
        body: { code: given },
        requestId,
      }),
    [item.id],
  );
  const done = useCallback((next: Operation) => store.put("operations", next), [store]);
  const action = useAction(send, done);

  function submit(event: FormEvent) {
    event.preventDefault();
    void action.run(code.trim());
  }

  return (
    <form onSubmit={submit} noValidate>
      <FieldStack>
        <TextField
          label="Code"
          hint={
            `Eight digits, emailed if mail is set up. Valid until ` +
            `${exact(item.confirmation?.until ?? item.createdAt)}. As root on the ` +
            `active master: covey operation show ${item.id} --code`
          }
          inputMode="numeric"
          mono
          value={code}
          onChange={setCode}
        />
        <FormProblem problem={action.problem} onAgain={() => void action.again()} />
        <Button
          look="primary"
          type="submit"
          busy={action.busy}
          reason={reason ?? (code.trim() === "" ? "Type the code." : undefined)}
        >
          Begin
        </Button>
      </FieldStack>
    </form>
  );
}
