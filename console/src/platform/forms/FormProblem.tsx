import { useEffect } from "react";
import type { ApiProblem } from "~/platform/api/problem";
import { Advice } from "~/platform/navigation/Advice";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";

/** Shows a form's error, unless one of its fields already shows it. */
export function FormProblem(props: {
  problem: ApiProblem | undefined;
  fields?: readonly string[];
  onAgain?: () => void;
  onOverwrite?: (() => void) | undefined;
}) {
  const { problem, fields = [], onAgain, onOverwrite } = props;
  const atField = problem?.field !== undefined && fields.includes(problem.field);
  useEffect(() => {
    // In a long form, the field may be out of view.
    if (problem !== undefined && atField) {
      document.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    }
  }, [problem, atField]);
  if (problem === undefined || atField) {
    return null;
  }
  if (problem.outcomeUnknown && onAgain !== undefined) {
    return (
      <Notice
        tone="warn"
        live
        title="No answer came."
        action={
          <Button size="small" onClick={onAgain}>
            Ask again
          </Button>
        }
      >
        The change may have been applied. Retrying is safe: it is applied at most once.
      </Notice>
    );
  }
  if (problem.code === "revision_mismatch" && onOverwrite !== undefined) {
    return (
      <Notice
        tone="warn"
        live
        title="Somebody changed it meanwhile."
        action={
          <Button size="small" onClick={onOverwrite}>
            Save mine anyway
          </Button>
        }
      >
        Only the fields that you changed are written.
      </Notice>
    );
  }
  return (
    <Notice tone="bad" live>
      <Advice text={problem.detail} documentation={problem.text("documentation")} />
    </Notice>
  );
}
