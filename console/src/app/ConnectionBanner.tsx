import { useEffect, useState } from "react";
import { Link } from "react-router";
import { moveTo } from "~/platform/api/moved";
import { linked } from "~/platform/api/paths";
import type { ApiProblem } from "~/platform/api/problem";
import { useItems, useLive } from "~/platform/live/hooks";
import { useLiveness } from "~/platform/live/useLiveness";
import { useMasters } from "~/platform/live/useMasters";
import { CLUSTER_DELETE } from "~/platform/operations/words";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { clock, span } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { bannerOf, otherMasters, successorOf } from "~/platform/session/banner";
import styles from "./ConnectionBanner.module.css";
import { FleetLink } from "./FleetLink";

/** The delay before advice is shown. Elections and master swaps finish sooner. */
const ADVICE_SECONDS = 20;

/** Reports a lost connection or a lost quorum, with advice. */
export function ConnectionBanner() {
  const { state, staleSeconds } = useLive();
  const now = useNow();
  const raft = useMasters();
  const noQuorum = staleSeconds !== undefined || raft?.quorum.ok === false;
  useLiveness(noQuorum);
  useFollowMaster();
  const deletion = useItems("operations").items.find(
    (o) => o.type === CLUSTER_DELETE && o.status.state === "Succeeded",
  );
  const banner = bannerOf(state, staleSeconds ?? (noQuorum ? 0 : undefined), now);
  if (deletion !== undefined) {
    return (
      <Notice tone="info" banner live title="This cluster is deleted.">
        {deletion.status.result}
      </Notice>
    );
  }
  if (banner === null) {
    return <IncompleteLists />;
  }
  return banner.kind === "quorum" ? (
    <NoQuorum seconds={banner.seconds} />
  ) : (
    <Lost since={banner.since} problem={banner.problem} />
  );
}

/** Any list may lack a resource while its stored row is unreadable. */
function IncompleteLists() {
  const self = useItems("clusters").items.find((cluster) => cluster.self);
  return self?.conditions?.some(({ type }) => type === "unreadable_rows") ? (
    <Notice tone="bad" banner live title="Lists may be incomplete.">
      They leave out what has an <Link to="/settings/repair">unreadable row</Link>.
    </Notice>
  ) : null;
}

/**
 * Navigates to the new master before the former one closes its API. The former master would
 * redirect too, but with another certificate, which the browser may not trust.
 */
function useFollowMaster(): void {
  const { items } = useItems("nodes");
  const next = linked === undefined ? successorOf(items, window.location.host) : undefined;
  useEffect(() => {
    if (next !== undefined) {
      moveTo(next);
    }
  }, [next]);
}

/** Never advises a recovery: an isolated master cannot tell whether the others have a quorum. */
function NoQuorum({ seconds }: { seconds: number }) {
  const now = useNow();
  const [since] = useState(now);
  const age = seconds < 1 ? "may be old" : `is ${span(seconds)} old`;
  const lasting = Math.max(seconds, (now - since) / 1000) >= ADVICE_SECONDS;
  return (
    <Notice tone={lasting ? "bad" : "warn"} banner live title="This master has no quorum.">
      What you see {age}, and nothing can be changed; users stay connected.{" "}
      {lasting ? (
        <>
          The other masters are down, or have a quorum without it. <code>covey doctor</code> on each
          of them tells which, and what to do.
          <OtherMasters />
        </>
      ) : (
        "They may be electing a new active master."
      )}
    </Notice>
  );
}

function Lost({ since, problem }: { since: number; problem: ApiProblem }) {
  const { retry, opened } = useLive();
  if (problem.code === "cluster_archived") {
    return (
      <Notice tone="info" banner live title="This cluster is no longer linked.">
        <FleetLink>Go to the fleet</FleetLink>
      </Notice>
    );
  }
  const answered = problem.code !== "unreachable";
  return (
    <Notice
      tone="warn"
      banner
      live
      title={
        linked !== undefined && answered
          ? "This cluster is unreachable."
          : "No connection to this master."
      }
      action={
        <Button size="small" onClick={retry}>
          Try now
        </Button>
      }
    >
      {answered ? `${problem.detail} ` : null}
      {opened > 0 ? `What you see is from ${clock(since)}. ` : null}
      The page keeps trying by itself.
      <OtherMasters />
    </Notice>
  );
}

function OtherMasters() {
  const masters = otherMasters(useItems("nodes").items, window.location.host);
  return masters.length === 0 ? null : (
    <span className={styles["others"]}>
      {" "}
      {linked === undefined ? "Other masters" : "Its own consoles"}:{" "}
      {masters.map((m) => (
        <a key={m.url} href={m.url}>
          {m.name}
        </a>
      ))}
    </span>
  );
}
