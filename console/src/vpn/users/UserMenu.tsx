import {
  Ban,
  ChartColumn,
  CircleCheck,
  EllipsisVertical,
  KeyRound,
  Pencil,
  QrCode,
  RotateCcw,
  Smartphone,
  Trash2,
} from "lucide-react";
import type { User } from "~/platform/api/types/vpn";
import type { Session } from "~/platform/api/types/work";
import { useDialog } from "~/platform/navigation/useDialog";
import { IconButton } from "~/platform/ui/IconButton";
import { Menu, MenuItem, MenuLine } from "~/platform/ui/Menu";
import type { UserVerb } from "./useUserVerbs";

/** Why the account may not see users' subscription URLs and share links. */
export function secretReason({ role }: Session): string | undefined {
  return role === "viewer" || role === "operator"
    ? `Subscription URLs are secret: ${role === "viewer" ? "a viewer" : "an operator"} does not see them.`
    : undefined;
}

export function UserMenu(props: {
  user: User;
  reason: string | undefined;
  secret: string | undefined;
  onVerb(user: User, verb: UserVerb): void;
}) {
  const { user, reason, onVerb } = props;
  const { show } = useDialog();
  return (
    <Menu
      trigger={
        <IconButton name={`Actions for ${user.name}`} icon={<EllipsisVertical size={15} />} />
      }
    >
      <MenuItem
        icon={<QrCode size={14} />}
        reason={props.secret}
        onSelect={() => show("user-link", user.id)}
      >
        Subscription URL and QR code…
      </MenuItem>
      <MenuItem
        icon={<Pencil size={14} />}
        reason={reason}
        onSelect={() => show("edit-user", user.id)}
      >
        Edit…
      </MenuItem>
      <MenuItem icon={<ChartColumn size={14} />} onSelect={() => show("user-traffic", user.id)}>
        Traffic…
      </MenuItem>
      <MenuItem icon={<Smartphone size={14} />} onSelect={() => show("user-devices", user.id)}>
        Devices…
      </MenuItem>
      <MenuLine />
      {user.enabled ? (
        <MenuItem icon={<Ban size={14} />} reason={reason} onSelect={() => onVerb(user, "disable")}>
          Disable: cut off at once
        </MenuItem>
      ) : (
        <MenuItem
          icon={<CircleCheck size={14} />}
          reason={reason}
          onSelect={() => onVerb(user, "enable")}
        >
          Enable
        </MenuItem>
      )}
      <MenuItem
        icon={<RotateCcw size={14} />}
        reason={reason ?? (user.usedBytes === 0 ? "Nothing is used yet" : undefined)}
        onSelect={() => show("reset-user", user.id)}
      >
        {" "}
        Reset usage to 0…
      </MenuItem>
      <MenuItem
        icon={<KeyRound size={14} />}
        reason={reason}
        onSelect={() => show("revoke-user", user.id)}
      >
        Revoke the credentials…
      </MenuItem>
      <MenuLine />
      <MenuItem
        icon={<Trash2 size={14} />}
        danger
        reason={reason}
        onSelect={() => onVerb(user, "delete")}
      >
        Delete
      </MenuItem>
    </Menu>
  );
}
