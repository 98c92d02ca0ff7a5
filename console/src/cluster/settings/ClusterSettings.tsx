import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { COUNT_OR_NONE } from "~/platform/forms/codecs";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { Card, CardHead } from "~/platform/ui/Card";
import { CopyLine } from "~/platform/ui/Copy";
import { FieldFrame } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { SettingsForm } from "./SettingsForm";

const SHUTDOWN_POLICIES = {
  migrate: "Singletons migrate first",
  wait: "Singletons wait for their worker",
};

/** Settings in milliseconds, by their names in the API. */
export function ClusterSettings() {
  const self = useItems("clusters").items.find((c) => c.self);
  return self === undefined ? (
    <Skeleton rows={3} />
  ) : (
    // The key resets the form when the cluster changes.
    <Form key={self.revision} self={self} />
  );
}

function Form({ self }: { self: Cluster }) {
  const form = useEditForm("UpdateOwnClusterRequest", {
    ...self,
    shutdownPolicy: self.shutdownPolicy ?? "migrate",
  });
  const edit = useEdit("clusters", self, apiPath("/v1/clusters/self"), nothing);
  return (
    <Card>
      <CardHead title="This cluster" text={`Id ${self.id}`} />
      <SettingsForm
        submit="Save"
        form={form}
        action={edit}
        reason={form.dirty ? undefined : "Nothing is changed yet."}
      >
        <form.Text name="name" label="Name" hint="You can rename the cluster at any time." />
        <form.Text name="timeZone" label="Time zone" help />
        <form.Text
          name="subscriptionUrls"
          label="Subscription URLs"
          optional
          hint="The only addresses that users get, separated by commas. New subscription URLs use the first."
          placeholder="https://news.example.org/feed"
        />
        <AddressesInUse />
        <form.Text
          name="subscriptionPort"
          label="Subscription port"
          as={COUNT_OR_NONE}
          optional
          hint="Masters serve nothing but subscriptions on it."
          placeholder="443"
        />
        <form.Text
          name="consoleNetworks"
          label="Console networks"
          optional
          placeholder="198.51.100.0/24, 2001:db8::/48"
          help
        />
        <form.Text
          name="trustedProxies"
          label="Trusted proxies"
          optional
          placeholder="192.0.2.0/24"
          help
        />
        <form.Text
          name="guestAllowedNetworks"
          label="Networks that instances can reach"
          optional
          hint="Private ranges such as 10.20.0.0/16, separated by commas. Empty blocks all."
        />
        <form.Text
          name="operatorAddresses"
          label="Addresses that operators may use"
          optional
          hint="Ranges for floating addresses and networks, separated by commas. Empty allows none."
        />
        <form.Text name="electionTimeoutMillis" label="Election timeout (ms)" help />
        <form.Text name="nodeTimeoutMillis" label="Node timeout (ms)" help />
        <form.Text name="singletonLeaseMillis" label="Singleton lease (ms)" help />
        <form.Text name="restartTimeoutMillis" label="Restart timeout (ms)" help />
        <form.Select
          name="shutdownPolicy"
          label="When a worker shuts down"
          labels={SHUTDOWN_POLICIES}
        />
        <CaDigest />
      </SettingsForm>
    </Card>
  );
}

/** Shows where users last fetched their subscriptions, so that an old address is ended in time. */
function AddressesInUse() {
  const { data } = useQuery({
    queryKey: ["subscription-addresses"],
    queryFn: ({ signal }) => call(apiPath("subscription-addresses"), { signal }),
    gcTime: 0,
  });
  return data === undefined || data.items.length === 0 ? null : (
    <Notice tone="info" title="Where users last fetched their subscriptions">
      {data.items.map(({ url, users, recentUsers }) => (
        <div key={url}>
          {url}: {users.toLocaleString("en")} ({recentUsers.toLocaleString("en")} in the last week)
        </div>
      ))}
    </Notice>
  );
}

/** No stream reports a new CA, so this refetches on every mount. */
function CaDigest() {
  const { data } = useQuery({
    queryKey: ["ca-digest"],
    queryFn: ({ signal }) => call(apiPath("/v1/clusters/self"), { signal }),
    gcTime: 0,
  });
  return data === undefined ? null : (
    <FieldFrame
      label="CA digest"
      hint="Another console needs it to link this cluster."
      optional={false}
    >
      {() => <CopyLine text={`sha256:${data.caDigest}`} name="Copy the CA digest" wrap />}
    </FieldFrame>
  );
}

function nothing(): void {
  // The form stays open; the new revision resets it.
}
