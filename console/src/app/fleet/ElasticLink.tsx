import { Link } from "react-router";
import { type ElasticCluster } from "~/elastic/clusters/elastic";
import { listOf } from "~/elastic/clusters/workloadLists";
import { Card, CardHead } from "~/platform/ui/Card";
import { plural } from "~/platform/util/words";

/** Leads to the lists of services, jobs and elastic clusters, if there are any. */
export function ElasticLink({ clusters }: { clusters: readonly ElasticCluster[] }) {
  const lists = new Set(clusters.map(({ elastic }) => listOf(elastic)));
  return [...lists].map((list) => {
    const own = clusters.filter(({ elastic }) => listOf(elastic) === list);
    const healthy = own.reduce((sum, { elastic }) => sum + elastic.healthy, 0);
    return (
      <Card key={list.to}>
        <CardHead
          title={<Link to={list.to}>{plural(own.length, list.noun)}</Link>}
          text={list.noun === "job" ? undefined : plural(healthy, "healthy instance")}
        />
      </Card>
    );
  });
}
