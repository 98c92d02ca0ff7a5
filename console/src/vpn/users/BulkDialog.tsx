import { type ReactNode, useRef, useState } from "react";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import type { Submission } from "~/platform/forms/useForm";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { plural } from "~/platform/util/words";
import { type BulkChange, type BulkResult, preview, start } from "./bulk";
import { BulkItems } from "./BulkItems";
import { BulkProgress } from "./BulkProgress";

interface Previewed {
  change: BulkChange;
  result: BulkResult;
}

const deletes = ({ change }: Previewed) => change.parts[0].action === "delete";

/** A form for a change to many users. It shows what would change before it applies anything. */
export function BulkDialog(props: {
  title: string;
  reason: string | undefined;
  form?: Submission<unknown>;
  change(): BulkChange | Promise<BulkChange>;
  onStarted?: (() => void) | undefined;
  onClose(): void;
  children: ReactNode;
}) {
  const [previewed, setPreviewed] = useState<Previewed>();
  const [started, setStarted] = useState<BulkResult>();
  const closed = useRef(new AbortController());
  const action = useAction(async (confirmed: Previewed | undefined, requestId: string) => {
    if (confirmed === undefined) {
      const change = await props.change();
      setPreviewed({ change, result: await preview(change) });
      return;
    }
    const result = await start(
      confirmed.change,
      confirmed.result,
      requestId,
      closed.current.signal,
    );
    props.onStarted?.();
    if (result.operation !== undefined || result.failed > 0) {
      setStarted(result);
    } else {
      showToast(`${plural(result.changed, "user")} ${deletes(confirmed) ? "deleted" : "changed"}`);
      props.onClose();
    }
  });
  if (started !== undefined) {
    return (
      <BulkProgress
        title={props.title}
        operation={started.operation?.id}
        first={started}
        onClose={props.onClose}
      />
    );
  }
  const count = previewed && previewed.result.changed + previewed.result.waiting;
  const verb =
    previewed &&
    `${deletes(previewed) ? "Delete" : "Change"}${previewed.result.waiting > 0 ? " up to" : ""}`;
  return (
    <FormDialog
      scope="users"
      title={props.title}
      submit={count === undefined ? "Preview" : `${verb} ${plural(count, "user")}`}
      action={action}
      form={props.form}
      reason={count === 0 ? "Nothing would change." : props.reason}
      aside={
        previewed && !action.busy ? (
          <Button onClick={() => setPreviewed(undefined)}>Back</Button>
        ) : null
      }
      onSubmit={() => void action.run(previewed)}
      onClose={() => {
        closed.current.abort();
        props.onClose();
      }}
    >
      {previewed ? <Preview {...previewed} /> : props.children}
    </FormDialog>
  );
}

function Preview(previewed: Previewed) {
  const { changed, failed, waiting, items } = previewed.result;
  return (
    <>
      <Notice live tone={failed > 0 || deletes(previewed) ? "warn" : "info"}>
        {changed.toLocaleString("en")} of {waiting > 0 ? "the first " : ""}
        {plural(items.length, "user")} would change
        {failed > 0 ? `; ${failed.toLocaleString("en")} would fail.` : "."}
        {waiting > 0 ? ` The change also goes to ${waiting.toLocaleString("en")} more.` : ""}
        {deletes(previewed)
          ? " Deleted users are disconnected and their subscription URLs stop working. The trash keeps them for seven days."
          : ""}
      </Notice>
      <BulkItems items={items} fallback={deletes(previewed) ? "Deleted" : "Created"} />
    </>
  );
}
