import { Link } from "react-router";
import { ELASTIC_PAGE, type ElasticCluster } from "~/pages/elastic/elastic";
import { Card, CardHead } from "~/ui/Card";
import { plural } from "~/util/words";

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
