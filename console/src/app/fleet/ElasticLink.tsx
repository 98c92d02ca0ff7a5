import { Link } from "react-router";
import { type ElasticCluster } from "~/elastic/clusters/elastic";
import { ELASTIC_PAGE } from "~/platform/api/paths";
import { Card, CardHead } from "~/platform/ui/Card";
import { plural } from "~/platform/util/words";

/** Leads to the list of elastic clusters, if there are any. */
export function ElasticLink({ clusters }: { clusters: readonly ElasticCluster[] }) {
  const healthy = clusters.reduce((sum, { elastic }) => sum + elastic.healthy, 0);
  return clusters.length === 0 ? null : (
    <Card>
      <CardHead
        title={<Link to={ELASTIC_PAGE}>{plural(clusters.length, "elastic cluster")}</Link>}
        text={plural(healthy, "healthy instance")}
      />
    </Card>
  );
}
