import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Cluster } from "~/api/types/cluster";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { fieldError } from "~/forms/useAction";
import { useEdit } from "~/forms/useEdit";
import { changed, useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { CopyLine } from "~/ui/Copy";
import { FieldFrame, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Skeleton } from "~/ui/Skeleton";
import styles from "./SettingsPage.module.css";

const EXPOSURE = [
  {
    key: "subscriptionUrls",
    label: "Subscription URLs",
    hint: "The only addresses that users get, separated by commas. New links use the first.",
    placeholder: "https://news.example.org/feed",
  },
  {
    key: "subscriptionPort",
    label: "Subscription port",
    hint: "Masters serve nothing but subscriptions on it.",
    placeholder: "443",
  },
  {
    key: "consoleNetworks",
    label: "Console networks",
    hint: "Only these see the console and the API. Leave it empty to allow all.",
    placeholder: "198.51.100.0/24, 2001:db8::/48",
  },
  {
    key: "trustedProxies",
    label: "Trusted proxies",
    hint: "Networks whose X-Forwarded-For header gives the client's address.",
    placeholder: "192.0.2.0/24",
  },
] as const;

/** Settings in milliseconds, by their names in the API. */
const TIMEOUTS = [
  {
    key: "electionTimeoutMillis",
    label: "Election timeout (ms)",
    hint: "How long the active master may be silent. Raise it for slow networks or disks.",
  },
  {
    key: "nodeTimeoutMillis",
    label: "Node timeout (ms)",
    hint: "How long a node may be silent before it is lost. A slow node gets five times as long.",
  },
  {
    key: "singletonLeaseMillis",
    label: "Singleton lease (ms)",
    hint: "How long a singleton runs while its worker reaches no master. It fails over a few seconds later.",
  },
  {
    key: "restartTimeoutMillis",
    label: "Restart timeout (ms)",
    hint: "How long a node may stay away for a restart or a reboot before it is lost.",
  },
] as const;

const SHUTDOWN_POLICIES = [
  { value: "migrate", label: "Singletons migrate first" },
  { value: "wait", label: "Singletons wait for their worker" },
] as const;

function list(text: string): string[] {
  return text.split(/[\s,]+/).filter((entry) => entry !== "");
}

/** Empty means no port. Text that is no number becomes one that the API refuses. */
function port(text: string): number {
  return /^\s*\d*\s*$/.test(text) ? Number(text) : -1;
}

/** The timeouts that were changed, as numbers. Other text becomes 0, which the API refuses. */
function millis(texts: Record<string, string | undefined>): Record<string, number> {
  return Object.fromEntries(
    Object.entries(texts).flatMap(([key, text]) =>
      text === undefined ? [] : [[key, Number(text) || 0]],
    ),
  );
}

export function ClusterSettings() {
  const self = useItems("clusters").items.find((c) => c.self);
  return self === undefined ? (
    <Skeleton rows={3} />
  ) : (
    // The key resets the form when the cluster changes.
    <Form key={self.revision} self={self} />
  );
}

function Form(props: { self: Cluster }) {
  const { self } = props;
  const [before] = useState(() => ({
    name: self.name,
    profileTitle: self.profileTitle ?? "",
    supportUrl: self.supportUrl ?? "",
    timeZone: self.timeZone ?? "",
    subscriptionUrls: (self.subscriptionUrls ?? []).join(", "),
    subscriptionPort: String(self.subscriptionPort || ""),
    consoleNetworks: (self.consoleNetworks ?? []).join(", "),
    trustedProxies: (self.trustedProxies ?? []).join(", "),
    guestNetworks: (self.guestAllowedNetworks ?? []).join(", "),
    operatorRanges: (self.operatorAddresses ?? []).join(", "),
    electionTimeoutMillis: String(self.electionTimeoutMillis ?? ""),
    nodeTimeoutMillis: String(self.nodeTimeoutMillis ?? ""),
    singletonLeaseMillis: String(self.singletonLeaseMillis ?? ""),
    restartTimeoutMillis: String(self.restartTimeoutMillis ?? ""),
    shutdownPolicy: self.shutdownPolicy ?? "migrate",
  }));
  const [fields, set] = useFields(before);
  const edit = useEdit("clusters", self, apiPath("/v1/clusters/self"), nothing);
  const reason = useWriteReason();
  const { problem, busy } = edit.action;
  const patch = changed(before, fields);
  const untouched = Object.keys(patch).length === 0 ? "Nothing is changed yet." : undefined;

  function submit(event: FormEvent) {
    event.preventDefault();
    const {
      electionTimeoutMillis,
      nodeTimeoutMillis,
      singletonLeaseMillis,
      restartTimeoutMillis,
      ...texts
    } = patch;
    const { guestNetworks, operatorRanges, subscriptionPort, ...others } = texts;
    const { subscriptionUrls, consoleNetworks, trustedProxies, ...rest } = others;
    edit.save({
      ...rest,
      ...(subscriptionUrls !== undefined && { subscriptionUrls: list(subscriptionUrls) }),
      ...(subscriptionPort !== undefined && { subscriptionPort: port(subscriptionPort) }),
      ...(consoleNetworks !== undefined && { consoleNetworks: list(consoleNetworks) }),
      ...(trustedProxies !== undefined && { trustedProxies: list(trustedProxies) }),
      ...(guestNetworks !== undefined && { guestAllowedNetworks: list(guestNetworks) }),
      ...(operatorRanges !== undefined && { operatorAddresses: list(operatorRanges) }),
      ...millis({
        electionTimeoutMillis,
        nodeTimeoutMillis,
        singletonLeaseMillis,
        restartTimeoutMillis,
      }),
    });
  }

  return (
    <Card>
      <CardHead title="This cluster" text={`Id ${self.id}`} />
      <form className={styles["form"]} onSubmit={submit}>
        <TextField
          label="Name"
          hint="You can rename the cluster at any time."
          value={fields.name}
          onChange={set("name")}
          error={fieldError(problem, "name")}
        />
        <TextField
          label="Profile title"
          optional
          hint="The name of the subscription in the user's app."
          value={fields.profileTitle}
          onChange={set("profileTitle")}
          error={fieldError(problem, "profileTitle")}
        />
        <TextField
          label="Support address"
          optional
          hint="Where the app's help button leads."
          placeholder="https://help.example.org"
          value={fields.supportUrl}
          onChange={set("supportUrl")}
          error={fieldError(problem, "supportUrl")}
        />
        <TextField
          label="Time zone"
          hint="For users’ dates and resets, such as Europe/Berlin."
          value={fields.timeZone}
          onChange={set("timeZone")}
          error={fieldError(problem, "timeZone")}
        />
        {EXPOSURE.map(({ key, ...text }) => (
          <TextField
            key={key}
            {...text}
            optional
            value={fields[key]}
            onChange={set(key)}
            error={fieldError(problem, key)}
          />
        ))}
        <TextField
          label="Networks that instances can reach"
          optional
          hint="Private ranges such as 10.20.0.0/16, separated by commas. Empty blocks all."
          value={fields.guestNetworks}
          onChange={set("guestNetworks")}
          error={fieldError(problem, "guestAllowedNetworks")}
        />
        <TextField
          label="Addresses that operators may use"
          optional
          hint="Ranges for floating addresses and networks, separated by commas. Empty allows none."
          value={fields.operatorRanges}
          onChange={set("operatorRanges")}
          error={fieldError(problem, "operatorAddresses")}
        />
        {TIMEOUTS.map(({ key, ...text }) => (
          <TextField
            key={key}
            {...text}
            value={fields[key]}
            onChange={set(key)}
            error={fieldError(problem, key)}
          />
        ))}
        <SelectField
          label="When a worker shuts down"
          value={fields.shutdownPolicy}
          choices={SHUTDOWN_POLICIES}
          onChange={set("shutdownPolicy")}
        />
        <CaDigest />
        <FormProblem
          problem={problem}
          fields={[
            "name",
            "profileTitle",
            "supportUrl",
            "timeZone",
            ...EXPOSURE.map((field) => field.key),
            "guestAllowedNetworks",
            "operatorAddresses",
            ...TIMEOUTS.map((field) => field.key),
          ]}
          onAgain={() => void edit.action.again()}
          onOverwrite={edit.overwrite}
        />
        <Button
          look="primary"
          type="submit"
          busy={busy}
          reason={reason ?? untouched}
          className={styles["submit"]}
        >
          Save
        </Button>
      </form>
    </Card>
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
