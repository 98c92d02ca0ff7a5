import { EllipsisVertical, KeyRound, ShieldCheck, Trash2, Gauge } from "lucide-react";
import { call, newRequestId } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { Admin } from "~/api/types/work";
import { IconButton } from "~/ui/IconButton";
import { Menu, MenuItem, MenuLine } from "~/ui/Menu";
import { showToast, warn } from "~/ui/toasts";
import { ROLE_CHOICES } from "./roleChoices";

export function AdminMenu(props: {
  admin: Admin;
  me: string;
  reason: string | undefined;
  onDone(): void;
  onQuota(): void;
  onPassword(password: string): void;
}) {
  const { admin, me, onDone, onPassword } = props;
  const own = admin.name === me ? "This is you. Ask another administrator." : undefined;
  const reason = props.reason ?? own;
  const localReason = reason ?? (admin.oidc ? "The provider decides this." : undefined);

  async function attempt(done: string, work: () => Promise<unknown>) {
    try {
      await work();
      showToast(done);
      onDone();
    } catch (error) {
      warn(`${admin.name} is unchanged`, asProblem(error).detail);
    }
  }

  return (
    <Menu
      trigger={
        <IconButton name={`Actions for ${admin.name}`} icon={<EllipsisVertical size={15} />} />
      }
    >
      {admin.role === "reseller" ? (
        <MenuItem icon={<Gauge size={14} />} reason={reason} onSelect={props.onQuota}>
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
            const { password = "" } = await call(apiPath("/v1/admins/{admin}:reset", admin.name), {
              method: "POST",
              requestId: newRequestId(),
            });
            onPassword(password);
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
    </Menu>
  );
}
