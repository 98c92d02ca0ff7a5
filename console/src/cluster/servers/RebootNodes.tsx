import { byId } from "~/platform/forms/choices";
import { useItems } from "~/platform/live/hooks";
import { useQuery } from "@tanstack/react-query";
import { callUnchecked, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Node } from "~/platform/api/types/cluster";
import type { Plan } from "~/platform/api/types/shared";
import { FormDialog } from "~/platform/forms/FormDialog";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useLocalForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { Skeleton } from "~/platform/ui/Skeleton";

/** Shows the plan for rebooting one server or all of them, and starts that. */
export default function RebootNodes({ item, onClose }: { item: Node; onClose(): void }) {
  const form = useLocalForm({
    all: false,
    update: false,
    ifNeeded: false,
    skip: [] as readonly string[],
  });
  const away = useItems("nodes").items.filter((node) => node.status.state !== "Ready");
  const { all, update, ifNeeded } = form.values;
  const body = {
    all,
    nodes: all ? [] : [item.id],
    update,
    ifNeeded,
    skip: all ? [...form.values.skip] : [],
  };
  const path = apiPath("nodes:reboot");
  const plan = useQuery({
    queryKey: ["plan", path, body],
    // The OpenAPI document describes only the answer without `plan`.
    queryFn: ({ signal }) =>
      callUnchecked<Plan>(path, { method: "POST", query: { plan: true }, body, signal }),
    gcTime: 0,
    retry: false,
  });
  const action = useOperation(sender("POST", path));
  const problem = plan.isError ? asProblem(plan.error) : undefined;
  return (
    <FormDialog
      scope="topology"
      title={all ? "Reboot all servers" : `Reboot ${item.name}`}
      description="One server reboots at a time. The next waits until everything is healthy again."
      submit="Reboot"
      reason={plan.data ? plan.data.refusal?.detail : (problem?.detail ?? "Checking the servers…")}
      form={form}
      action={action}
      onSubmit={() => action.run(body)}
      onClose={onClose}
    >
      <form.Check name="all" label="All servers" />
      {all && away.length > 0 ? (
        <form.Checks name="skip" label="Servers to leave out" choices={byId(away)} />
      ) : null}
      <form.Check name="update" label="Install the distribution's updates first" />
      <form.Check name="ifNeeded" label="Only where an update needs it" />
      {plan.isPending ? <Skeleton rows={2} /> : null}
      <ul>
        {plan.data?.effects.map((effect) => (
          <li key={effect}>{effect}</li>
        ))}
      </ul>
      <FormProblem problem={problem} />
    </FormDialog>
  );
}
