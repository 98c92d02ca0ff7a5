import type { ApiProblem } from "~/platform/api/problem";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";

/** Whether the problem concerns the masquerade site and can be overridden with `force`. */
export function isSiteProblem(problem: ApiProblem | undefined): boolean {
  return problem !== undefined && problem.code.startsWith("masquerade_");
}

/** Shows a failed check of the masquerade site and offers to use the site anyway. */
export function SiteProblem(props: { problem: ApiProblem | undefined; onForce(): void }) {
  const { problem } = props;
  if (problem === undefined || !isSiteProblem(problem)) {
    return null;
  }
  return (
    <Notice
      tone="warn"
      live
      action={
        <Button size="small" onClick={props.onForce}>
          Use it anyway
        </Button>
      }
    >
      {problem.detail}
    </Notice>
  );
}
