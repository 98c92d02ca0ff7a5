import { useCallback } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import type { Meta } from "~/platform/api/types/shared";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useMasters } from "~/platform/live/useMasters";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { plural } from "~/platform/util/words";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";

export default function MakeMaster(props: { item: Node; onClose(): void }) {
  const { item, onClose } = props;
  const locked = useWriteReason("topology");
  const { show } = useDialog();
  const masters = useMasters();
  const active = masters?.items.find((m) => m.state === "active");
  const present = active?.name ?? "the active master";
  const lag = masters?.items.find((m) => m.node === item.id)?.lagEntries;
  const swap = !item.roles.includes("master");
  const done = useCallback(
    (answer: Meta) => {
      if (swap) {
        show("operation", answer.id);
      } else {
        showToast(`${item.name} takes over`, "This page follows automatically.");
        onClose();
      }
    },
    [item.name, swap, show, onClose],
  );
  const action = useAction(sender("POST", apiPath("nodes/{node}:makeMaster", item.id)), done);
  return (
    <Dialog title={`Make ${item.name} the active master`} onClose={onClose}>
      <DialogBody>
        <FieldStack>
          <p>
            Leadership moves from {present} to {item.name}.{" "}
            {swap
              ? `Then ${present} becomes a worker.`
              : `The other masters stand by, ${present} included.`}{" "}
            You can move it back at any time.
          </p>
          {swap ? (
            <p>
              The swap starts when you enter a code, which is sent by email if that is set up. Root
              on {present} can also read it. Servers, inbounds, routes and masters are locked until
              it finishes.
            </p>
          ) : null}
          <Notice tone="info">
            Users are not affected: workers and subscriptions keep working. Changes wait for about a
            second.
          </Notice>
          {lag !== undefined && lag > 1000 ? (
            <Notice tone="warn">
              {item.name} is {plural(lag, "entry", "entries")} behind and catches up first.
            </Notice>
          ) : null}
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button onClick={onClose}>Cancel</Button>
        <Button
          look="primary"
          busy={action.busy}
          reason={locked}
          onClick={() => void action.run(undefined)}
        >
          {swap ? "Request the code" : `Make ${item.name} the master`}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
