import { useQuery } from "@tanstack/react-query";
import { Circle, CircleCheck } from "lucide-react";
import { Link } from "react-router";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { useSession } from "~/platform/session/session";
import { useItems } from "~/platform/live/hooks";
import { useList } from "~/platform/live/useList";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { cx } from "~/platform/util/cx";
import { useNow } from "~/platform/util/useNow";
import { useStored } from "~/platform/util/useStored";
import styles from "./FirstSteps.module.css";
import { type Track, isDone, tracksOf } from "./steps";

const NEW_FOR_MILLIS = 30 * 86_400_000;

/** Guides the administrator of a new cluster, until the steps are done or hidden. */
export function FirstSteps() {
  const cluster = useItems("clusters").items.find((c) => c.self);
  const { role } = useSession().session;
  const now = useNow();
  const [hiddenFor, hide] = useStored("covey-first-steps-hidden");
  if (cluster === undefined || role !== "admin" || hiddenFor === cluster.id) {
    return null;
  }
  return now - Date.parse(cluster.createdAt) < NEW_FOR_MILLIS ? (
    <Guide cluster={cluster} onHide={() => hide(cluster.id)} />
  ) : null;
}

function Guide(props: { cluster: Cluster; onHide(): void }) {
  const backups = useQuery({
    queryKey: ["backups"],
    queryFn: ({ signal }) => call(apiPath("backups"), { signal }),
    staleTime: 0,
  });
  const { vpn, service, safety } = tracksOf({
    cluster: props.cluster,
    nodes: useItems("nodes").items,
    images: useItems("images").items.length,
    flavors: useItems("flavors").items.length,
    instances: useItems("instances").items.length,
    webhooks: useList(apiPath("webhooks")).items?.length ?? 0,
    backups: backups.data?.to !== undefined,
  });
  // Most clusters do only one of the two.
  const serves = isDone(vpn) || isDone(service);
  if (backups.isPending || (serves && isDone(safety))) {
    return null;
  }
  return (
    <Card aria-label="First steps">
      <CardHead
        title="First steps"
        action={
          <Button look="quiet" size="small" onClick={props.onHide}>
            Hide
          </Button>
        }
      />
      <div className={styles["tracks"]}>
        {(serves ? [safety] : [vpn, service, safety]).map((track) => (
          <Steps key={track.title} track={track} />
        ))}
      </div>
    </Card>
  );
}

function Steps({ track }: { track: Track }) {
  const next = track.steps.find((step) => !step.done);
  return (
    <div>
      <h3 className={styles["goal"]}>{track.title}</h3>
      <ol>
        {track.steps.map((step) => (
          <li
            key={step.title}
            className={cx(
              styles["step"],
              step.done && styles["done"],
              step === next && styles["next"],
            )}
          >
            {step.done ? <CircleCheck size={16} aria-hidden /> : <Circle size={16} aria-hidden />}
            <div>
              {step.done ? (
                <>
                  {step.title}
                  <span className="visually-hidden">: done</span>
                </>
              ) : (
                <Link to={step.to}>{step.title}</Link>
              )}
              {step === next ? <p className={styles["text"]}>{step.text}</p> : null}
            </div>
          </li>
        ))}
      </ol>
    </div>
  );
}
