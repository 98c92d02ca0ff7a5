import { Plus } from "lucide-react";
import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Admin } from "~/api/types/work";
import { useWriteReason } from "~/app/useWriteReason";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { day } from "~/util/time";
import { sentence } from "~/util/words";
import { AdminMenu } from "./AdminMenu";
import { ListState } from "./ListState";
import { NewAdmin } from "./NewAdmin";
import { Oidc } from "./Oidc";
import { Once } from "./Once";
import styles from "./SettingsPage.module.css";
import { useList } from "~/live/useList";
import { EditQuota } from "./EditQuota";

export function Administrators(props: { me: string }) {
  const { items, error, again } = useList(apiPath("/v1/admins"));
  const [adding, setAdding] = useState(false);
  const [secret, setSecret] = useState<{ name: string; password: string } | null>(null);
  const [reseller, setReseller] = useState<Admin>();
  const reason = useWriteReason();
  return (
    <>
      <Card>
        <CardHead
          title="Administrators"
          text="Who may log in here. Operators run instances, support manages VPN users, and viewers change nothing."
          action={
            <Button icon={<Plus size={15} />} reason={reason} onClick={() => setAdding(true)}>
              New administrator
            </Button>
          }
        />
        <ListState items={items} error={error} empty="No administrators found.">
          {(admins) => (
            <TableFrame label="Administrators">
              <Head
                columns={[
                  "Name",
                  "Role",
                  "Password",
                  "Second factor",
                  "Since",
                  { name: "Actions", hidden: true },
                ]}
              />
              <tbody>
                {admins.map((admin) => (
                  <tr key={admin.id}>
                    <td className={t["name"]}>
                      {admin.name}
                      {admin.name === props.me ? (
                        <span className={styles["you"]}> (you)</span>
                      ) : null}
                    </td>
                    <td data-label="Role">{sentence(admin.role)}</td>
                    <td data-label="Password" className={t["muted"]}>
                      {passwordOf(admin)}
                    </td>
                    <td data-label="Second factor" className={t["muted"]}>
                      {admin.oidc ? "The provider’s" : admin.totp ? "On" : "Off"}
                    </td>
                    <td data-label="Since" className={t["muted"]}>
                      {day(admin.createdAt)}
                    </td>
                    <td className={t["actions"]}>
                      <AdminMenu
                        admin={admin}
                        me={props.me}
                        reason={reason}
                        onDone={again}
                        onQuota={() => setReseller(admin)}
                        onPassword={(password) => setSecret({ name: admin.name, password })}
                      />
                    </td>
                  </tr>
                ))}
              </tbody>
            </TableFrame>
          )}
        </ListState>
        {adding ? (
          <NewAdmin
            onClose={() => setAdding(false)}
            onDone={(name, password) => {
              setAdding(false);
              again();
              if (password !== undefined) {
                setSecret({ name, password });
              }
            }}
          />
        ) : null}
        {reseller ? (
          <EditQuota
            admin={reseller}
            onClose={() => setReseller(undefined)}
            onDone={() => {
              setReseller(undefined);
              again();
            }}
          />
        ) : null}
        {secret ? (
          <Once
            title={`Password of ${secret.name}`}
            name="Copy password"
            secret={secret.password}
            text={`Give it to ${secret.name}, who must change it at the next log-in.`}
            onClose={() => setSecret(null)}
          />
        ) : null}
      </Card>
      {/* Its key makes it read the removed accounts again. */}
      {items === undefined ? null : <Oidc key={items.length} onChanged={again} />}
    </>
  );
}

function passwordOf(admin: Admin): string {
  if (admin.oidc) {
    return "Single sign-on";
  }
  return admin.mustChangePassword ? "To be changed at the next log-in" : "Own";
}
