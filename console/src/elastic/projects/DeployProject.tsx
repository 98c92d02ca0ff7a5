import { useDeployedFiles } from "./ProjectFiles";
import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { ApiProblem } from "~/platform/api/problem";
import type { ProjectPlan } from "~/platform/api/types/cluster";
import { FormFrame } from "~/platform/forms/FormFrame";
import { FormProblem } from "~/platform/forms/FormProblem";
import { REQUIRED, same } from "~/platform/forms/request";
import { useAction } from "~/platform/forms/useAction";
import { useLocalForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useItems } from "~/platform/live/hooks";
import { useOperation } from "~/platform/operations/useOperation";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Check } from "~/platform/ui/CheckList";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { fieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { nameError } from "./project";
import { Lines, ProjectChanges, whyUnconfirmed } from "./ProjectChanges";
import styles from "./Projects.module.css";

const EXAMPLE = 'services:\n  web:\n    image: nginx:1\n    ports: ["8080:80"]';

/** The texts may hold secrets, so they are never part of the URL. */
interface Pasted {
  name: string;
  compose: string;
  variables: string;
}

/** The API's plan, and the texts for which it holds. */
interface Planned {
  pasted: Pasted;
  plan: ProjectPlan;
  confirmed: boolean;
  takeOver: boolean;
}

const bodyOf = ({ compose, variables }: Pasted) => ({ compose, variables, source: "the console" });

const requestPlan = (pasted: Pasted) =>
  call(apiPath("projects/{project}:plan", pasted.name), { method: "POST", body: bodyOf(pasted) });

const startDeploy = ({ pasted, confirmed, takeOver }: Planned, requestId: string) =>
  call(apiPath("projects/{project}:deploy", pasted.name), {
    method: "POST",
    query: confirmed ? { destroyData: true } : {},
    body: { ...bodyOf(pasted), takeOver },
    requestId,
  });

function whyNotYet({ plan, confirmed, takeOver }: Planned): string | undefined {
  return plan.takeovers.length > 0 && !takeOver
    ? "Agree to the takeover first."
    : whyUnconfirmed(plan, confirmed);
}

/** Deploys a pasted Compose file after showing its plan. `id` is the project's name, or empty. */
export default function DeployProject({ id, onClose }: Closes & { id: string }) {
  const { items, synced } = useItems("projects");
  const project = items.find(({ name }) => name === id);
  const { data, isLoading } = useDeployedFiles(project);
  const [start, setStart] = useState<Pasted>();
  if (start === undefined && synced && !isLoading) {
    const [only, ...others] = data?.files ?? [];
    setStart({
      name: id,
      compose: others.length === 0 ? (only?.text ?? "") : "",
      variables: data?.variables.join("\n") ?? "",
    });
  }
  return start ? <DeployForm start={start} onClose={onClose} /> : null;
}

function DeployForm({ start, onClose }: Closes & { start: Pasted }) {
  const formId = useId();
  const form = useLocalForm(start);
  const [last, setLast] = useState<Planned>();
  const planning = useAction(requestPlan, (plan, pasted) =>
    setLast({ pasted, plan, confirmed: false, takeOver: false }),
  );
  const deploying = useOperation(startDeploy);
  const locked = useWriteReason("guests");
  const exists = useItems("projects").items.some(({ name }) => name === form.values.name);
  // A plan may arrive after an edit.
  const planned = last && same(last.pasted, form.values) ? last : undefined;

  function discard() {
    setLast(undefined);
    deploying.clear();
  }

  function submit() {
    discard();
    void planning.run(form.values);
  }

  return (
    <Dialog
      place="side"
      wide
      title="Deploy a Compose file"
      description="Nothing changes until you have seen the plan and chosen Deploy."
      onClose={onClose}
    >
      <DialogBody>
        <FormFrame
          id={formId}
          className={fieldStack}
          form={form}
          // A refusal may have many lines, so it is shown below the fields.
          action={{ ...planning, problem: undefined }}
          onSubmit={submit}
        >
          <form.Text
            name="name"
            label="Project name"
            placeholder="shop"
            hint={
              exists ? "This project exists. The file replaces its whole definition." : undefined
            }
            validate={nameError}
            onChange={discard}
          />
          <form.Area
            name="compose"
            label="Compose file"
            rows={14}
            mono
            placeholder={EXAMPLE}
            hint={
              <>
                For a file that builds images or mounts other files, run{" "}
                <code>covey project deploy</code>.
              </>
            }
            validate={(text) => (text.trim() === "" ? REQUIRED : undefined)}
            onChange={discard}
          />
          <form.Area
            name="variables"
            label="Variables (.env)"
            optional
            mono
            placeholder="NAME=value"
            hint={exists ? "A name alone keeps its value from the last deploy." : undefined}
            onChange={discard}
          />
          {planning.problem ? (
            <Result title="The file cannot be deployed">
              <Refusal problem={planning.problem} />
            </Result>
          ) : null}
          {planned ? (
            <Result title="Plan">
              {planned.plan.takeovers.length > 0 ? (
                <>
                  <Notice tone="warn" title="This deploy takes something over.">
                    <Lines lines={planned.plan.takeovers} />
                  </Notice>
                  <Check
                    label="Take it over"
                    checked={planned.takeOver}
                    onChange={(takeOver) => setLast({ ...planned, takeOver })}
                  />
                </>
              ) : null}
              <ProjectChanges
                plan={planned.plan}
                confirmed={planned.confirmed}
                onConfirm={(confirmed) => setLast({ ...planned, confirmed })}
              />
            </Result>
          ) : null}
          {deploying.problem ? (
            <Result title="Deploy">
              <FormProblem problem={deploying.problem} onAgain={() => void deploying.again()} />
            </Result>
          ) : null}
        </FormFrame>
      </DialogBody>
      <DialogFooter>
        <Button onClick={onClose}>Cancel</Button>
        <Button
          look={planned ? "plain" : "primary"}
          type="submit"
          form={formId}
          busy={planning.busy}
          reason={locked}
        >
          Show plan
        </Button>
        <Button
          look={planned?.plan.destroys.length ? "danger" : planned ? "primary" : "plain"}
          busy={deploying.busy}
          reason={locked ?? (planned ? whyNotYet(planned) : "Show the plan first.")}
          onClick={() => planned && void deploying.run(planned)}
        >
          Deploy
        </Button>
      </DialogFooter>
    </Dialog>
  );
}

/** Takes the focus when it appears, because it is below the texts and may be out of view. */
function Result(props: { title: string; children: ReactNode }) {
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    section.current?.focus({ preventScroll: true });
    section.current?.scrollIntoView({ block: "start" });
  }, []);
  return (
    <section ref={section} tabIndex={-1} className={styles["plan"]} aria-label={props.title}>
      <h3>{props.title}</h3>
      {props.children}
    </section>
  );
}

/** The API puts each mistake of a file on a line of its own. */
function Refusal({ problem }: { problem: ApiProblem }) {
  const reason = problem.field === "compose" ? problem.text("reason") : undefined;
  const text = reason === undefined ? problem.detail : `The file ${reason}`.replace(". ", ".\n");
  return (
    <Notice tone="bad" live>
      <Lines lines={text.split("\n")} />
    </Notice>
  );
}
