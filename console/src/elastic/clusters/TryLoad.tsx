import { useState } from "react";
import { sender } from "~/platform/api/client";
import type { AnswerOf, BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import { Button } from "~/platform/ui/Button";
import { Fact, Facts } from "~/platform/ui/Facts";
import { FieldRow, TextField } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { Notice } from "~/platform/ui/Notice";
import { useAction } from "~/platform/forms/useAction";

type Played = AnswerOf<"/v1/clusters/{name}/{id}:simulate", "POST">;

const UNITS: Record<string, string> = {
  cpu: "busy instances",
  requests: "requests a second",
  connections: "connections",
};

/** Simulates scaling under a load that the user enters. It changes nothing. */
export function TryLoad(props: {
  cluster: string;
  /** The scaling metric. */
  measure: string;
  /** The settings to simulate, in their request form. */
  settings: Omit<BodyOf<"/v1/clusters/{name}/{id}:simulate", "POST">, "load">;
}) {
  const { cluster, measure, settings } = props;
  const [first, setFirst] = useState("");
  const [later, setLater] = useState("");
  const [played, show] = useState<Played>();
  const action = useAction(
    sender("POST", apiPath("/v1/clusters/{name}/{id}:simulate", "linked", cluster)),
    show,
  );
  const unit = UNITS[measure] ?? "";
  const body = {
    ...settings,
    load: [
      { minute: 0, work: numberOf(first) },
      { minute: 10, work: numberOf(later === "" ? first : later) },
    ],
  };
  return (
    <More label="Try a load">
      <FieldRow>
        <TextField
          label="At first"
          inputMode="decimal"
          suffix={unit}
          value={first}
          onChange={setFirst}
        />
        <TextField
          label="After ten minutes"
          inputMode="decimal"
          placeholder="the same"
          suffix={unit}
          value={later}
          onChange={setLater}
        />
      </FieldRow>
      <div>
        <Button busy={action.busy} onClick={() => void action.run(body)}>
          Simulate
        </Button>
      </div>
      {action.problem === undefined ? null : <Notice tone="bad">{action.problem.detail}</Notice>}
      {played === undefined ? null : <Course {...played} />}
    </More>
  );
}

function Course({ size, changes }: Played) {
  return changes.length === 0 ? (
    <Notice tone="info">{`It stays at ${size}.`}</Notice>
  ) : (
    <Facts>
      {changes.map(({ seconds, size: next, why }) => (
        <Fact key={seconds} name={`After ${clock(seconds)}`}>
          {`${next}: ${why}`}
        </Fact>
      ))}
    </Facts>
  );
}

/** Text that is not a number is sent as it is, so that the API reports the error. */
function numberOf(text: string): number {
  return text.trim() === "" || Number.isNaN(Number(text))
    ? (text as unknown as number)
    : Number(text);
}

function clock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}
