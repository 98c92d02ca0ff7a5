import { useQueryClient } from "@tanstack/react-query";
import { Gauge, KeyRound, ShieldCheck, Trash2 } from "lucide-react";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { Confirm, type Question } from "~/platform/forms/Confirm";
import type { Admin } from "~/platform/api/types/work";
import { useSession } from "~/platform/session/session";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { ActionsMenu } from "~/platform/kinds/ItemActions";
import { MenuItem, MenuLine } from "~/platform/ui/Menu";
import { EditQuota } from "./EditQuota";
import { NewPassword } from "./NewAdmin";
import { ROLE_CHOICES } from "./roleChoices";

export function AdminMenu({ item: admin }: { item: Admin }) {
  const { name } = admin;
  const me = useSession().session.admin;
  const queries = useQueryClient();
  const [password, setPassword] = useState<string>();
  const [editsQuota, setEditsQuota] = useState(false);
  const [question, ask] = useState<Question>();
  const own = name === me ? "This is you. Ask another administrator." : undefined;
  const reason = useWriteReason() ?? own;
  const localReason = reason ?? (admin.oidc ? "The provider decides this." : undefined);

  function close() {
    setEditsQuota(false);
    ask(undefined);
    void queries.invalidateQueries({ queryKey: ["list", apiPath("/v1/admins")] });
  }

  return (
    <>
      <ActionsMenu name={name}>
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
            onSelect={() => ask(roleChange(name, role))}
          >
            Change role to {role.value}…
          </MenuItem>
        ))}
        <MenuItem
          icon={<KeyRound size={14} />}
          reason={localReason}
          onSelect={() => ask(reset(admin, setPassword))}
        >
          {admin.totp ? "Reset password and second factor…" : "Make a new password…"}
        </MenuItem>
        <MenuLine />
        <MenuItem
          icon={<Trash2 size={14} />}
          danger
          reason={reason}
          onSelect={() => ask(removal(name))}
        >
          Remove with their tokens…
        </MenuItem>
      </ActionsMenu>
      {editsQuota ? <EditQuota admin={admin} onClose={close} /> : null}
      {question ? <Confirm {...question} onClose={close} /> : null}
      {password === undefined || question ? null : (
        <NewPassword name={name} password={password} onClose={() => setPassword(undefined)} />
      )}
    </>
  );
}

function roleChange(name: string, role: (typeof ROLE_CHOICES)[number]): Question {
  return {
    title: `Change the role of ${name} to ${role.value}`,
    text: `${role.label}: ${role.hint}. The change holds at once, also for their open sessions.`,
    submit: "Change role",
    done: `${name} is ${role.value} now`,
    run: (requestId) =>
      call(apiPath("/v1/admins/{admin}", name), {
        method: "PATCH",
        body: { role: role.value },
        requestId,
      }),
  };
}

function reset({ name, totp }: Admin, show: (password: string | undefined) => void): Question {
  return {
    title: `Reset the login of ${name}`,
    text: `Their password ${totp ? "and their second factor stop" : "stops"} working, and they are logged out. You get a temporary password for them.`,
    submit: "Reset",
    done: `${name} has a new password`,
    run: (requestId) =>
      call(apiPath("/v1/admins/{admin}:reset", name), { method: "POST", requestId }).then(
        (answer) => show(answer.password),
      ),
  };
}

function removal(name: string): Question {
  return {
    title: `Remove ${name}`,
    text: "They can no longer log in, and their tokens stop working. This cannot be undone.",
    submit: "Remove",
    done: `${name} may no longer log in`,
    run: (requestId) => call(apiPath("/v1/admins/{admin}", name), { method: "DELETE", requestId }),
  };
}
