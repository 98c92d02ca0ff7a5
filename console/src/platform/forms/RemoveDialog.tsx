import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useCallback, useRef, useState } from "react";
import { callUnchecked, planRemoval } from "~/platform/api/client";
import type { PathFor, QueryOf } from "~/platform/api/operations";
import type { ApiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Meta } from "~/platform/api/types/shared";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useLive } from "~/platform/live/hooks";
import type { KindName } from "~/platform/live/store";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Switch } from "~/platform/ui/Switch";
import { showToast } from "~/platform/ui/toasts";
import { type TrashedKind, showTrashed } from "~/platform/trash/undo";
import { DataLoss } from "./DataLoss";
import { FormProblem } from "./FormProblem";
import { PlanView } from "./PlanView";
import { mayForce } from "./plan";
import { useAction } from "./useAction";

const TOPOLOGY = new Set<KindName>(["nodes", "inbounds", "routes"]);

/** Confirms a removal and shows what else it removes. The focus starts on the cancel button. */
export function RemoveDialog<P extends PathFor<"DELETE">>(props: {
  kind: KindName;
  item: Meta;
  title: string;
  submit: string;
  path: ApiPath<P>;
  query?: QueryOf<P, "DELETE">;
  /** Shows the API's plan of the removal; else `children` say what goes. */
  planned?: boolean;
  /** Shows only the data that the API says the removal destroys. */
  holdsData?: boolean;
  /** The success message if the resource itself remains; without it, the resource is dropped. */
  stays?: string;
  /** What the trash calls it, if it goes there. The toast then offers to undo the removal. */
  trashed?: TrashedKind;
  /** Why it cannot be removed yet. */
  reason?: string | undefined;
  children?: ReactNode;
  onClose(): void;
}) {
  const { kind, item, path, query, planned = false, stays, trashed, onClose } = props;
  const asks = planned || (props.holdsData ?? false);
  const [forced, setForced] = useState(false);
  const { store } = useLive();
  const locked = useWriteReason(TOPOLOGY.has(kind) ? "topology" : "form");
  const cancel = useRef<HTMLButtonElement>(null);
  const plan = useQuery({
    queryKey: ["plan", path, query],
    queryFn: ({ signal }) => planRemoval(path, query, signal),
    enabled: asks,
    gcTime: 0,
    retry: false,
  });
  const losses = plan.data?.destroys ?? [];
  const confirmed = losses.length > 0 ? { destroyData: true } : {};
  // Only a plan's refusal offers force, and only where the API takes it.
  const send = (force: boolean, requestId: string) =>
    callUnchecked(path, {
      method: "DELETE",
      query: Object.assign({}, query, force ? { force } : {}, confirmed),
      requestId,
    });
  const done = useCallback(() => {
    if (trashed !== undefined) {
      showTrashed(trashed, item.name);
      onClose();
      return;
    }
    if (stays === undefined) {
      const known = store.list(kind).items.get(item.id)?.revision ?? item.revision;
      store.remove(kind, item.id, known);
    }
    showToast(stays ?? `${item.name} is removed`);
    onClose();
  }, [store, kind, item, stays, trashed, onClose]);
  const action = useAction(send, done);
  const waiting = asks && plan.isPending;
  const refusal = plan.data?.refusal;
  const may = mayForce(plan.data);

  return (
    <Dialog title={props.title} onClose={onClose} focus={cancel}>
      <DialogBody>
        <FieldStack>
          {props.children}
          {waiting ? <Skeleton rows={2} /> : null}
          {refusal === undefined || may ? <DataLoss losses={losses} /> : null}
          {planned && plan.data ? <PlanView plan={plan.data} /> : null}
          {may ? (
            <Switch
              label="Proceed despite lower fault tolerance"
              checked={forced}
              onChange={setForced}
            />
          ) : null}
          {plan.isError ? <Notice tone="bad">{asProblem(plan.error).detail}</Notice> : null}
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button ref={cancel} onClick={onClose}>
          Keep it
        </Button>
        <Button
          look="danger"
          busy={action.busy}
          reason={
            locked ??
            props.reason ??
            (may && forced ? undefined : refusal?.detail) ??
            (waiting ? "Checking what will be removed…" : undefined)
          }
          onClick={() => void action.run(forced)}
        >
          {props.submit}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}

/** The title and the button of a dialog that deletes a resource. */
export function deleting(noun: string, item: { name: string }) {
  return { title: `Delete ${noun} ${item.name}`, submit: `Delete ${noun}` };
}
