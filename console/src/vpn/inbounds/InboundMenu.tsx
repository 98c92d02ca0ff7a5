import { CornerUpRight, Pencil, Search, ShieldBan, Trash2, Unplug } from "lucide-react";
import type { Inbound, Route } from "~/platform/api/types/vpn";
import { useDialog } from "~/platform/navigation/useDialog";
import { MenuGroup, MenuItem, MenuLine } from "~/platform/ui/Menu";

/** The actions menu of an inbound. It includes the keyboard alternative to dragging. */
export function InboundMenu(props: {
  inbound: Inbound;
  routes: readonly Route[];
  onMove(inbound: string, route: string): void;
  reason: string | undefined;
}) {
  const { inbound, routes, onMove, reason } = props;
  const { show } = useDialog();
  return (
    <>
      <MenuGroup label="Move to route">
        {routes.map((route) => (
          <MenuItem
            key={route.id}
            icon={<CornerUpRight size={14} />}
            reason={reason ?? (route.id === inbound.route ? "It is here now" : undefined)}
            onSelect={() => onMove(inbound.id, route.id)}
          >
            {route.name}
          </MenuItem>
        ))}
        <MenuItem
          icon={<Unplug size={14} />}
          reason={reason ?? (inbound.route === "" ? "It is in no route now" : undefined)}
          onSelect={() => onMove(inbound.id, "")}
        >
          Take out of its route
        </MenuItem>
      </MenuGroup>
      <MenuLine />
      <MenuItem
        icon={<Pencil size={14} />}
        reason={reason}
        onSelect={() => show("edit-inbound", inbound.id)}
      >
        Edit…
      </MenuItem>
      <MenuItem
        icon={<ShieldBan size={14} />}
        reason={reason}
        onSelect={() => show("inbound-rules", inbound.id)}
      >
        Abuse controls…
      </MenuItem>
      <MenuItem
        icon={<Search size={14} />}
        reason={inbound.connectionLogSeconds === 0 ? "It keeps no log" : reason}
        onSelect={() => show("inbound-connections", inbound.id)}
      >
        Search the connection log…
      </MenuItem>
      <MenuItem
        icon={<Trash2 size={14} />}
        danger
        reason={reason}
        onSelect={() => show("delete-inbound", inbound.id)}
      >
        Delete…
      </MenuItem>
    </>
  );
}
