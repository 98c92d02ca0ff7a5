import type { Elastic } from "~/platform/api/types/cluster";
import { Card, CardHead } from "~/platform/ui/Card";
import { Fact, Facts } from "~/platform/ui/Facts";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { plural } from "~/platform/util/words";
import styles from "./Elastic.module.css";

/** Lists the latest changes of an elastic cluster's size with their reasons. */
export function ScalingDecisions({ elastic }: { elastic: Elastic }) {
  const { decisions, fixedSize, minSize, maxSize } = elastic;
  const now = useNow();
  return (
    <Card>
      <CardHead
        title="Scaling decisions"
        text={
          fixedSize === 0
            ? `Scales between ${minSize} and ${plural(maxSize, "instance")}.`
            : `Fixed at ${plural(fixedSize, "instance")}.`
        }
      />
      <div className={styles["inside"]}>
        {decisions.length === 0 ? <p>The size has not changed yet.</p> : null}
        <Facts>
          {decisions.map(({ at, from, to, why }) => (
            <Fact key={at} name={relative(at, now)}>
              <span title={exact(at)}>
                From {from} to {to}: {why}
              </span>
            </Fact>
          ))}
        </Facts>
      </div>
    </Card>
  );
}
