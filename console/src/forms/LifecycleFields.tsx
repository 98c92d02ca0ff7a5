import type { ComponentProps } from "react";
import type { Elastic } from "~/api/types/cluster";
import { TextField } from "~/ui/Field";
import { fieldError } from "./useAction";

const TIMEOUTS = [
  {
    name: "releaseTimeoutSeconds",
    label: "Release time-out",
    hint: "How long the release command may take.",
    inCloud: false,
  },
  {
    name: "startupTimeoutSeconds",
    label: "Start-up deadline",
    hint: "How long an instance may take to become healthy.",
    inCloud: true,
  },
  {
    name: "unhealthyTimeoutSeconds",
    label: "Replace if unhealthy for",
    hint: "How long an instance that was healthy may fail its checks.",
    inCloud: true,
  },
  {
    name: "shutdownSeconds",
    label: "Shutdown time-out",
    hint: "How long a drained instance has between SIGTERM and SIGKILL.",
    inCloud: false,
  },
] as const;

/** The form values; an empty time-out is not sent. */
export const NO_LIFECYCLE = {
  releaseCommand: "",
  releaseTimeoutSeconds: "",
  startupTimeoutSeconds: "",
  unhealthyTimeoutSeconds: "",
  shutdownSeconds: "",
};

type Values = typeof NO_LIFECYCLE;

/** Returns the form values of an existing cluster. */
export function lifecycleOf(elastic: Elastic | undefined): Values {
  const values = { ...NO_LIFECYCLE, releaseCommand: elastic?.releaseCommand ?? "" };
  for (const { name } of TIMEOUTS) values[name] = String(elastic?.[name] ?? "");
  return values;
}

/** Returns the request fields that differ from `before`. The API refuses what is no number. */
export function lifecycleBody(values: Values, before: Values, cloud: string) {
  const body: Record<string, string | number> = {};
  if (cloud === "" && values.releaseCommand !== before.releaseCommand) {
    body["releaseCommand"] = values.releaseCommand;
  }
  for (const { name, inCloud } of TIMEOUTS) {
    const text = values[name].trim();
    if (text !== "" && text !== before[name] && (inCloud || cloud === "")) {
      body[name] = /^\d+$/u.test(text) ? Number(text) : text;
    }
  }
  return body;
}

/** The release command and the deadlines of an elastic cluster's instances. */
export function LifecycleFields(props: {
  fields: Values;
  set(name: keyof Values): ComponentProps<typeof TextField>["onChange"];
  problem: Parameters<typeof fieldError>[0];
  cloud: string;
}) {
  const { fields, problem, cloud } = props;
  return (
    <>
      {cloud === "" && (
        <TextField
          label="Release command"
          optional
          hint="Runs once from each new version before it starts. Its failure stops the rollout."
          placeholder="python manage.py migrate"
          value={fields.releaseCommand}
          onChange={props.set("releaseCommand")}
          error={fieldError(problem, "releaseCommand")}
        />
      )}
      {TIMEOUTS.filter(({ inCloud }) => inCloud || cloud === "").map(({ name, label, hint }) => (
        <TextField
          key={name}
          label={label}
          optional
          hint={hint}
          inputMode="numeric"
          suffix="seconds"
          value={fields[name]}
          onChange={props.set(name)}
          error={fieldError(problem, name)}
        />
      ))}
    </>
  );
}
