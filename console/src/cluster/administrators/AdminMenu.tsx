import { useQueryClient } from "@tanstack/react-query";
import { Gauge, KeyRound, ShieldCheck, Trash2 } from "lucide-react";
import { useState } from "react";
import { call, newRequestId } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Admin } from "~/platform/api/types/work";
import { useSession } from "~/platform/session/session";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { ActionsMenu } from "~/platform/kinds/ItemActions";
import { MenuItem, MenuLine } from "~/platform/ui/Menu";
import { showToast, warn } from "~/platform/ui/toasts";
import { EditQuota } from "./EditQuota";
import { NewPassword } from "./NewAdmin";
import { ROLE_CHOICES } from "./roleChoices";

export function AdminMenu({ item: admin }: { item: Admin }) {
  const me = useSession().session.admin;
  const queries = useQueryClient();
  const [password, setPassword] = useState<string>();
  const [editsQuota, setEditsQuota] = useState(false);
  const again = () => queries.invalidateQueries({ queryKey: ["list", apiPath("/v1/admins")] });
  const own = admin.name === me ? "This is you. Ask another administrator." : undefined;
  const reason = useWriteReason() ?? own;
  const localReason = reason ?? (admin.oidc ? "The provider decides this." : undefined);

  async function attempt(done: string, work: () => Promise<unknown>) {
    try {
      await work();
      showToast(done);
      void again();
    } catch (error) {
      warn(`${admin.name} is unchanged`, asProblem(error).detail);
    }
  }

  function closeQuota() {
    setEditsQuota(false);
    void again();
  }

  return (
    <>
      <ActionsMenu name={admin.name}>
        {admin.role === "reseller" ? (
          <MenuItem icon={<Gauge size={14} />} reason={reason} onSelect={() => setEditsQuota(true)}>
            Set quota…
          </MenuItem>
        ) : null}
        {ROLE_CHOICES.filter((role) => role.value !== admin.role).map((role) => (
          <MenuItem
            key={role.value}
            icon={<ShieldCheck size={14} />}
            reason={localReason}
            onSelect={() =>
              void attempt(`${admin.name} is ${role.value} now`, () =>
                call(apiPath("/v1/admins/{admin}", admin.name), {
                  method: "PATCH",
                  body: { role: role.value },
                  requestId: newRequestId(),
                }),
              )
            }
          >
            Change role to {role.value}
          </MenuItem>
        ))}
        <MenuItem
          icon={<KeyRound size={14} />}
          reason={localReason}
          onSelect={() =>
            void attempt(`${admin.name} has a new password`, async () => {
              const answer = await call(apiPath("/v1/admins/{admin}:reset", admin.name), {
                method: "POST",
                requestId: newRequestId(),
              });
              setPassword(answer.password);
            })
          }
        >
          {admin.totp ? "Reset password and second factor" : "Make a new password"}
        </MenuItem>
        <MenuLine />
        <MenuItem
          icon={<Trash2 size={14} />}
          danger
          reason={reason}
          onSelect={() =>
            void attempt(`${admin.name} may no longer log in`, () =>
              call(apiPath("/v1/admins/{admin}", admin.name), {
                method: "DELETE",
                requestId: newRequestId(),
              }),
            )
          }
        >
          Remove with their tokens
        </MenuItem>
      </ActionsMenu>
      {editsQuota ? <EditQuota admin={admin} onClose={closeQuota} /> : null}
      {password === undefined ? null : (
        <NewPassword name={admin.name} password={password} onClose={() => setPassword(undefined)} />
      )}
    </>
  );
}
