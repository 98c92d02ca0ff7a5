import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { callUnchecked, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Project, ProjectPlan } from "~/platform/api/types/cluster";
import { FormDialog } from "~/platform/forms/FormDialog";
import { FormProblem } from "~/platform/forms/FormProblem";
import type { Closes } from "~/platform/kinds/kind";
import { useOperation } from "~/platform/operations/useOperation";
import { Skeleton } from "~/platform/ui/Skeleton";
import { ProjectChanges, whyUnconfirmed } from "./ProjectChanges";

/** Shows what a rollback would change, and starts it. */
export function RollBackProject(props: Closes & { project: Project; version: number }) {
  const { project, version, onClose } = props;
  const path = apiPath("projects/{project}:rollback", project.name);
  const plan = useQuery({
    queryKey: ["plan", path, version],
    // The OpenAPI document describes only the answer without `plan`.
    queryFn: ({ signal }) =>
      callUnchecked<ProjectPlan>(path, {
        method: "POST",
        query: { plan: true },
        body: { version },
        signal,
      }),
    gcTime: 0,
    retry: false,
  });
  const [accepted, accept] = useState<ProjectPlan>();
  const confirmed = accepted !== undefined && accepted === plan.data;
  const action = useOperation(
    sender("POST", path, confirmed ? { destroyData: true } : {}),
    onClose,
  );
  const problem = plan.isError ? asProblem(plan.error) : undefined;
  return (
    <FormDialog
      title={`Roll ${project.name} back to version ${version}`}
      description="The services get that version's images, files and variables. The data in volumes is not rolled back."
      submit="Roll back"
      scope="guests"
      reason={
        plan.data
          ? whyUnconfirmed(plan.data, confirmed)
          : (problem?.detail ?? "Checking what will change…")
      }
      action={action}
      onSubmit={() => action.run({ version })}
      onClose={onClose}
    >
      {plan.isPending ? <Skeleton rows={2} /> : null}
      {plan.data ? (
        <ProjectChanges
          plan={plan.data}
          confirmed={confirmed}
          onConfirm={(on) => accept(on ? plan.data : undefined)}
        />
      ) : null}
      <FormProblem problem={problem} />
    </FormDialog>
  );
}
