/** The colour of a state. A label always accompanies it. */
export type Tone = "ok" | "warn" | "bad" | "idle" | "busy";

const TONES: Readonly<Record<string, Tone>> = {
  Active: "ok",
  active: "ok",
  Ready: "ok",
  Succeeded: "ok",
  standby: "ok",
  witness: "ok",
  observer: "ok",
  Degraded: "warn",
  drained: "warn",
  maintenance: "warn",
  limited: "warn",
  Unavailable: "warn",
  warning: "warn",
  RolledBack: "warn",
  learner: "busy",
  Provisioning: "busy",
  Pending: "busy",
  Moving: "busy",
  Updating: "busy",
  Deploying: "busy",
  RollingBack: "busy",
  Joining: "busy",
  Restarting: "busy",
  Running: "busy",
  AwaitingCode: "busy",
  Lost: "bad",
  Blocked: "bad",
  Failed: "bad",
  unreachable: "bad",
  alarm: "bad",
  expired: "bad",
};

export function toneOf(state: string): Tone {
  return TONES[state] ?? "idle";
}
