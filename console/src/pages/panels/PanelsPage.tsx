import { EllipsisVertical, Import, KeyRound, Pencil, Trash2, Unlink } from "lucide-react";
import { useEffect, useState } from "react";
import { useLocation } from "react-router";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { Panel } from "~/api/types/vpn";
import { useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { useList } from "~/live/useList";
import { Button } from "~/ui/Button";
import { Empty } from "~/ui/Empty";
import { IconButton } from "~/ui/IconButton";
import { Menu, MenuItem } from "~/ui/Menu";
import { Notice } from "~/ui/Notice";
import { Page } from "~/ui/Page";
import { Skeleton } from "~/ui/Skeleton";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { DeletePanel, EditPanel, RetireLinks, RetireSecrets } from "./PanelDialogs";

const DIALOGS = {
  edit: EditPanel,
  links: RetireLinks,
  secrets: RetireSecrets,
  delete: DeletePanel,
};
type DialogName = keyof typeof DIALOGS;

export default function PanelsPage() {
  const { items, error, again } = useList(apiPath("panels"));
  const [open, setOpen] = useState<{ name: DialogName; panel: Panel }>();
  const { search } = useLocation();
  // The dialog of an import is in the URL, so this also runs when that closes.
  useEffect(() => {
    if (open === undefined && search === "") {
      again();
    }
  }, [again, open, search]);
  const Dialog = open && DIALOGS[open.name];
  const { show } = useDialog();
  const reason = useWriteReason("topology");
  const upload = (
    <Button
      look="primary"
      icon={<Import size={15} />}
      reason={reason}
      onClick={() => show("import-panel")}
    >
      Import a panel
    </Button>
  );
  return (
    <Page
      actions={upload}
      title="Panels"
      text="VPN panels that users came from. “In use” means in the last seven days."
    >
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {items === undefined && !error ? <Skeleton rows={3} /> : null}
      {items?.length === 0 ? (
        <Empty title="No panel imported" icon={<Import size={18} />} action={upload}>
          Users of Marzban, PasarGuard, Remnawave and 3x-ui keep their links and server lines.
        </Empty>
      ) : null}
      {items?.length ? (
        <TableFrame label="Panels">
          <Head
            columns={[
              "Name",
              "Addresses",
              "Users",
              "Old links",
              "Imported secrets",
              { name: "Actions", hidden: true },
            ]}
          />
          <tbody>
            {items.map((panel) => (
              <Row key={panel.id} panel={panel} onOpen={(name) => setOpen({ name, panel })} />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
      {Dialog ? <Dialog panel={open.panel} onClose={() => setOpen(undefined)} /> : null}
    </Page>
  );
}

function inUse(used: number, working: number): string {
  return working === 0
    ? "None left"
    : `${used.toLocaleString("en")} of ${working.toLocaleString("en")} in use`;
}

function Row(props: { panel: Panel; onOpen(name: DialogName): void }) {
  const { panel, onOpen } = props;
  const reason = useWriteReason("other");
  const users = useWriteReason("users");
  const unless = (left: number) => users ?? (left === 0 ? "None is left" : undefined);
  return (
    <tr>
      <td>
        <button type="button" className={t["nameButton"]} onClick={() => onOpen("edit")}>
          {panel.name}
        </button>
      </td>
      <td data-label="Addresses" className={t["grow"]}>
        <div>
          {panel.urls.map((url) => (
            <div key={url}>{url}</div>
          ))}
          <div className={t["muted"]}>
            {panel.enabled ? `Answered by ${panel.nodes.join(", ") || "no node"}` : "Switched off"}
          </div>
        </div>
      </td>
      <td data-label="Users">{panel.users.toLocaleString("en")}</td>
      <td data-label="Old links">{inUse(panel.linksInUse, panel.links)}</td>
      <td data-label="Imported secrets">{inUse(panel.secretsInUse, panel.secrets)}</td>
      <td className={t["actions"]}>
        <Menu
          trigger={
            <IconButton name={`Actions for ${panel.name}`} icon={<EllipsisVertical size={15} />} />
          }
        >
          <MenuItem icon={<Pencil size={14} />} reason={reason} onSelect={() => onOpen("edit")}>
            Edit…
          </MenuItem>
          <MenuItem
            icon={<Unlink size={14} />}
            reason={unless(panel.links)}
            onSelect={() => onOpen("links")}
          >
            Retire old links…
          </MenuItem>
          <MenuItem
            icon={<KeyRound size={14} />}
            reason={unless(panel.secrets)}
            onSelect={() => onOpen("secrets")}
          >
            Retire imported secrets…
          </MenuItem>
          <MenuItem
            icon={<Trash2 size={14} />}
            danger
            reason={reason}
            onSelect={() => onOpen("delete")}
          >
            Delete…
          </MenuItem>
        </Menu>
      </td>
    </tr>
  );
}
