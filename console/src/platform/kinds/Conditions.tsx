import type { HealthCondition } from "~/platform/api/schema";
import { Advice } from "~/platform/navigation/Advice";
import { Notice } from "~/platform/ui/Notice";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";

const TONES = { fault: "bad", urgent: "bad", warning: "warn", advice: "info" } as const;

/** What is wrong with a resource now: each condition with its cause, its remedy and its age. */
export function Conditions(props: { of: { conditions?: readonly HealthCondition[] } }) {
  return props.of.conditions?.map((each) => (
    <Notice key={each.type} tone={each.planned ? "info" : TONES[each.impact]} title={each.message}>
      <Advice text={`${each.cause} ${each.remedy}`} /> <Since time={each.since} />
    </Notice>
  ));
}

export function Since({ time }: { time: string }) {
  return (
    <time dateTime={time} title={exact(time)}>
      Began {relative(time, useNow())}.
    </time>
  );
}

/** Whether a resource's conditions say what a text says. */
export function isAmong(text: string, of: { conditions?: readonly HealthCondition[] }): boolean {
  return (of.conditions ?? []).some(
    ({ message, cause }) => text.includes(message) || cause.includes(text),
  );
}
