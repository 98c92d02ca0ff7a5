import type { Inbound, InboundReason } from "~/platform/api/types/vpn";
import { State } from "~/platform/ui/State";

const LABELS: Record<InboundReason, string> = {
  serverUnavailable: "Server unavailable",
  noData: "No data from server",
  unreachable: "Unreachable from your servers",
  masqueradeDown: "Masquerade site unavailable",
  hopBroken: "A hop is broken",
  hopDrained: "A hop is out of service",
  overQuota: "Traffic quota used up",
  suspect: "Active, but probes fail",
};

/** The state of an inbound, named after its cause if there is one. */
export function InboundHealth(props: { status: Inbound["status"] }) {
  const { state, reason } = props.status;
  return reason ? (
    <State state={state} tone="warn" label={LABELS[reason]} />
  ) : (
    <State state={state} />
  );
}
