import { EllipsisVertical } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Meta } from "~/platform/api/types/shared";
import { useSession } from "~/platform/session/session";
import { useDialog } from "~/platform/navigation/useDialog";
import { type WriteScope, useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { IconButton } from "~/platform/ui/IconButton";
import { Menu, MenuItem } from "~/platform/ui/Menu";
import type { ItemAction, Kind } from "./kind";

interface Props<T extends Meta> {
  kind: Kind<T>;
  item: T;
  /** Refetches the resources. */
  again(): void;
}

/** A row has room for this many icons. More actions go into a menu. */
const MOST_ICONS = 2;

/** The actions of a resource: as buttons on its page, and as icons or a menu in its row. */
export function ItemActions<T extends Meta>(props: Props<T> & { inRow?: boolean }) {
  const { kind, item, again, inRow } = props;
  const { show } = useDialog();
  const [open, setOpen] = useState<ItemAction<T>>();
  const name = kind.nameOf?.(item) ?? item.name;
  const actions = inRow && kind.Menu ? [] : kind.actions;
  const look = !inRow ? "button" : actions.length > MOST_ICONS ? "menu" : "icon";

  function start(action: ItemAction<T>) {
    if (action.dialog) {
      show(action.dialog, item.id);
    }
    setOpen(action);
    void action.run?.(item).then(again);
  }

  function close() {
    setOpen(undefined);
    again();
  }

  const controls = actions.map((action) => (
    <Control
      key={action.label}
      action={action}
      scope={action.scope ?? kind.scope}
      item={item}
      name={name}
      look={look}
      onStart={() => start(action)}
    />
  ));
  return (
    <>
      {look === "menu" ? <ActionsMenu name={name}>{controls}</ActionsMenu> : controls}
      {kind.Menu ? <kind.Menu item={item} /> : null}
      {open?.form ? <open.form item={item} onClose={close} /> : null}
    </>
  );
}

export function ActionsMenu(props: { name: string; children: ReactNode }) {
  const trigger = (
    <IconButton name={`Actions for ${props.name}`} icon={<EllipsisVertical size={15} />} />
  );
  return <Menu trigger={trigger}>{props.children}</Menu>;
}

function Control<T>(props: {
  action: ItemAction<T>;
  scope: WriteScope | "read";
  item: T;
  name: string;
  look: "button" | "icon" | "menu";
  onStart(): void;
}) {
  const { action, scope, onStart } = props;
  const { label, danger } = action;
  const { session } = useSession();
  const locked = useWriteReason(scope === "read" ? "form" : scope);
  const reason = (scope === "read" ? undefined : locked) ?? action.reason?.(props.item, session);
  const icon = <action.icon size={15} />;
  switch (props.look) {
    case "button":
      return (
        <Button look={danger ? "danger" : "plain"} icon={icon} reason={reason} onClick={onStart}>
          {label}
        </Button>
      );
    case "icon":
      return (
        <IconButton
          name={`${label.replace("…", "")} ${props.name}`}
          icon={icon}
          reason={reason}
          onClick={onStart}
        />
      );
    case "menu":
      return (
        <MenuItem icon={icon} danger={danger} reason={reason} onSelect={onStart}>
          {label}
        </MenuItem>
      );
  }
}
