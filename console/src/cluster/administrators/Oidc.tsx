import { useQuery } from "@tanstack/react-query";
import { useCallback, useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Oidc as Settings } from "~/platform/api/schema";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { listOf } from "~/platform/forms/codecs";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { OIDC_PAGE } from "~/cluster/login/OidcLogin";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { sentence } from "~/platform/util/words";
import { SettingsForm } from "~/cluster/settings/SettingsForm";
import styles from "~/platform/ui/settings.module.css";

const PATH = apiPath("/v1/oidc");
const ROLES = ["admin", "operator", "support", "viewer"] as const;

/** The settings for login through OpenID Connect. */
export function Oidc(props: { onChanged(): void }) {
  const { onChanged } = props;
  const [open, setOpen] = useState(false);
  const { data, refetch } = useQuery({
    queryKey: ["oidc"],
    queryFn: () => call(PATH),
    staleTime: 0,
  });
  const changed = useCallback(() => {
    setOpen(false);
    void refetch();
    onChanged();
  }, [refetch, onChanged]);
  const readmit = useAction(sender("POST", apiPath("/v1/oidc:readmit")), changed);
  const reason = useWriteReason();
  return data === undefined ? null : (
    <Card>
      <CardHead
        title="Single sign-on"
        text={
          data.issuer === undefined
            ? "Let people log in through an OpenID Connect provider, with roles from their groups."
            : `People log in through ${data.issuer}.`
        }
        action={
          open ? null : (
            <Button reason={reason} onClick={() => setOpen(true)}>
              {data.issuer === undefined ? "Add a provider…" : "Change the provider…"}
            </Button>
          )
        }
      />
      {open ? <OidcForm saved={data} onDone={changed} /> : null}
      {data.removed.length === 0 ? null : (
        <div className={styles["form"]}>
          {data.removed.map((name) => (
            <Button key={name} reason={reason} onClick={() => void readmit.run({ name })}>
              Let {name} log in again
            </Button>
          ))}
          <FormProblem problem={readmit.problem} />
        </div>
      )}
    </Card>
  );
}

const GROUPS = listOf("; ", /;/);

function OidcForm({ saved, onDone }: { saved: Settings; onDone(): void }) {
  const of = (role: string): readonly string[] =>
    saved.roles.flatMap((each) => (each.role === role ? [each.group] : []));
  const form = useForm("SetOidcRequest", saved, {
    admin: of("admin"),
    operator: of("operator"),
    support: of("support"),
    viewer: of("viewer"),
  });
  const action = useAction(sender("PUT", PATH), () => {
    showToast("Single sign-on is set up");
    onDone();
  });
  const removal = useAction(sender("DELETE", PATH), onDone);
  const exists = saved.issuer !== undefined;
  const turnOff = { label: "Turn off and delete its accounts", danger: true, action: removal };
  return (
    <SettingsForm
      submit="Save the provider"
      form={form}
      action={action}
      other={exists ? turnOff : undefined}
    >
      <form.Text
        name="issuer"
        label="Issuer"
        placeholder="https://id.example.org"
        hint={`At the provider, allow the redirect URI ${location.origin}${OIDC_PAGE}.`}
      />
      <form.Text name="clientId" label="Client id" />
      <form.Text
        name="clientSecret"
        label="Client secret"
        type="password"
        autoComplete="new-password"
        hint={exists ? "Leave it empty to keep the stored one." : undefined}
      />
      <form.Text
        name="groupsClaim"
        label="Claim with the groups"
        optional
        hint="Default: groups. Google sends none, so list email addresses as its groups."
      />
      {ROLES.map((role) => (
        <form.Text
          key={role}
          name={role}
          label={`${sentence(role)} groups`}
          as={GROUPS}
          hint={role === "admin" ? "Separate groups with semicolons." : undefined}
          optional
        />
      ))}
      <form.Fixed
        name="roles"
        value={ROLES.flatMap((role) => form.values[role].map((group) => ({ group, role })))}
      />
      {exists ? (
        <Notice tone="warn">
          Accounts that are left without a role are deleted, with their tokens.
        </Notice>
      ) : null}
    </SettingsForm>
  );
}
