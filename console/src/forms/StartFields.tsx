import type { ApiProblem } from "~/api/problem";
import { TextArea } from "~/ui/Field";
import { fieldError } from "./useAction";

export interface Start {
  /** `NAME=VALUE`, one per line. */
  environment: string;
  /** A script or a cloud-init configuration. */
  userData: string;
}

/** Fields for an instance's environment and user data. */
export function StartFields(props: {
  fields: Start;
  set(name: keyof Start): (value: string) => void;
  problem: ApiProblem | undefined;
  /** The cloud's id; empty for the cluster's own workers. */
  cloud?: string;
  /** A virtual machine has no environment. */
  vm?: boolean;
}) {
  const { fields, set, problem, cloud = "" } = props;
  return (
    <>
      {cloud === "" && !props.vm ? (
        <TextArea
          label="Environment"
          optional
          hint="One per line. The values are never shown again."
          placeholder="MODE=production"
          mono
          value={fields.environment}
          onChange={set("environment")}
          error={fieldError(problem, "environment")}
        />
      ) : null}
      <TextArea
        label="User data"
        optional
        hint="A start-up script, or cloud-init configuration."
        placeholder="#!/bin/sh"
        mono
        value={fields.userData}
        onChange={set("userData")}
        error={fieldError(problem, "userData")}
      />
    </>
  );
}

/** Converts the fields to their request form. */
export function startOf({ environment, userData }: Start, cloud = "") {
  return { userData, ...(cloud === "" ? { environment: variablesOf(environment) } : {}) };
}

/** Parses `NAME=VALUE` lines. A line without `=` gets an empty value. */
export function variablesOf(text: string): Record<string, string> {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  return Object.fromEntries(
    lines.map((line) => {
      const [name = "", ...value] = line.split("=");
      return [name.trim(), value.join("=").trimEnd()];
    }),
  );
}
