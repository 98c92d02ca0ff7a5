import { SplitFields } from "./SplitFields";
import { useEnclosingForm } from "~/platform/forms/useForm";

const ALGORITHMS = {
  leastLoaded: ["Least loaded", "A user goes to the inbound with the least traffic"],
  roundRobin: ["Round-robin", "Users are assigned in turn, regardless of traffic"],
  all: ["Every location", "Apps list each inbound, and the user chooses"],
} as const;

export function RouteFields() {
  const form = useEnclosingForm<"UpdateRouteRequest">();
  return (
    <>
      <form.Text name="name" label="Name" placeholder="Europe" />
      <form.Select name="algorithm" label="Balancing" labels={ALGORITHMS} />
      <SplitFields of="route" />
    </>
  );
}
