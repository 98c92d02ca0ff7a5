import { apiPath } from "~/platform/api/paths";
import { Connect, type Purpose } from "~/cluster/joining/ConnectServer";

const CLUSTER: Purpose = {
  title: "New cluster on a server",
  description: "Covey installs itself over SSH, creates a separate cluster and links it here.",
  submit: "Create cluster",
  path: apiPath("/v1/clusters"),
  cluster: true,
};

/** Creates a cluster on a server over SSH. */
export default function ConnectCluster(props: { onClose(): void }) {
  return <Connect purpose={CLUSTER} onClose={props.onClose} />;
}
