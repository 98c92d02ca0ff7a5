import { Page } from "~/platform/ui/Page";
import { Keypairs } from "./Keypairs";
import { Secrets } from "./Secrets";

export default function SecretsPage() {
  return (
    <Page title="Secrets and keys" text="Credentials for instances and elastic clusters.">
      <Secrets />
      <Keypairs />
    </Page>
  );
}
