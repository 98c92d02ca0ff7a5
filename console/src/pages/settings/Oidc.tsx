import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useCallback, useState } from "react";
import { call, sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Oidc as Settings } from "~/api/schema";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { OIDC_PAGE } from "~/pages/login/OidcLogin";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { showToast } from "~/ui/toasts";
import { sentence } from "~/util/words";
import styles from "./SettingsPage.module.css";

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

function OidcForm(props: { saved: Settings; onDone(): void }) {
  const { saved, onDone } = props;
  const groupsOf = (role: string) =>
    saved.roles.flatMap((each) => (each.role === role ? [each.group] : [])).join("; ");
  const [fields, set] = useFields({
    issuer: saved.issuer ?? "",
    clientId: saved.clientId ?? "",
    clientSecret: "",
    groupsClaim: saved.groupsClaim ?? "groups",
    admin: groupsOf("admin"),
    operator: groupsOf("operator"),
    support: groupsOf("support"),
    viewer: groupsOf("viewer"),
  });
  const action = useAction(sender("PUT", PATH), () => {
    showToast("Single sign-on is set up");
    onDone();
  });
  const removal = useAction(sender("DELETE", PATH), onDone);

  function submit(event: FormEvent) {
    event.preventDefault();
    void action.run({
      issuer: fields.issuer.trim(),
      clientId: fields.clientId.trim(),
      ...(fields.clientSecret === "" ? {} : { clientSecret: fields.clientSecret }),
      groupsClaim: fields.groupsClaim.trim(),
      roles: ROLES.flatMap((role) =>
        fields[role]
          .split(";")
          .map((group) => ({ group: group.trim(), role }))
          .filter(({ group }) => group !== ""),
      ),
    });
  }

  const bind = (name: keyof typeof fields) => ({
    value: fields[name],
    onChange: set(name),
    error: fieldError(action.problem, name),
  });
  return (
    <form className={styles["form"]} onSubmit={submit}>
      <TextField
        label="Issuer"
        placeholder="https://id.example.org"
        hint={`At the provider, allow the redirect URI ${location.origin}${OIDC_PAGE}.`}
        {...bind("issuer")}
      />
      <TextField label="Client id" {...bind("clientId")} />
      <TextField
        label="Client secret"
        type="password"
        autoComplete="new-password"
        hint={saved.issuer === undefined ? undefined : "Leave it empty to keep the stored one."}
        {...bind("clientSecret")}
      />
      <TextField label="Claim with the groups" {...bind("groupsClaim")} />
      {ROLES.map((role) => (
        <TextField
          key={role}
          label={`${sentence(role)} groups`}
          hint={role === "admin" ? "Separate groups with semicolons." : undefined}
          optional
          {...bind(role)}
        />
      ))}
      {saved.issuer === undefined ? null : (
        <Notice tone="warn">
          Accounts that are left without a role are deleted, with their tokens.
        </Notice>
      )}
      <FormProblem
        problem={action.problem ?? removal.problem}
        fields={["issuer", "clientId", "clientSecret", "groupsClaim"]}
      />
      <div className={styles["buttons"]}>
        <Button look="primary" type="submit" busy={action.busy}>
          Save the provider
        </Button>
        {saved.issuer === undefined ? null : (
          <Button look="danger" busy={removal.busy} onClick={() => void removal.run(undefined)}>
            Turn off and delete its accounts
          </Button>
        )}
      </div>
    </form>
  );
}
