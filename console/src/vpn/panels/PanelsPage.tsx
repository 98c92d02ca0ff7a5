import { Import, KeyRound, Unlink } from "lucide-react";
import { useEffect } from "react";
import { useLocation } from "react-router";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Panel } from "~/platform/api/types/vpn";
import { editAction, removeAction } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { type Listed, useList } from "~/platform/live/useList";
import { tableStyles as t } from "~/platform/ui/Table";
import { DeletePanel, EditPanel, RetireLinks, RetireSecrets } from "./PanelDialogs";

const noneLeft = (left: number) => (left === 0 ? "None is left" : undefined);

export const { List, Item } = kindPages<Panel>({
  noun: "Imported panel",
  title: "Panels",
  text: "VPN panels that users came from. “In use” means in the last seven days.",
  icon: Import,
  empty:
    "Users of Marzban, PasarGuard, Remnawave and 3x-ui keep their subscription URLs and share links.",
  path: `${SELF}/panels`,
  scope: "other",
  useList: usePanels,
  columns: [
    { name: "Addresses", of: (panel) => <Addresses panel={panel} />, width: "grow" },
    { name: "Users", of: (panel) => panel.users.toLocaleString("en") },
    { name: "Imported subscription URLs", of: (panel) => inUse(panel.linksInUse, panel.links) },
    { name: "Imported secrets", of: (panel) => inUse(panel.secretsInUse, panel.secrets) },
  ],
  create: { label: "Import a panel", scope: "topology", dialog: "import-panel" },
  actions: [
    editAction(EditPanel),
    {
      label: "Retire imported subscription URLs…",
      icon: Unlink,
      scope: "users",
      reason: (panel) => noneLeft(panel.links),
      form: RetireLinks,
    },
    {
      label: "Retire imported secrets…",
      icon: KeyRound,
      scope: "users",
      reason: (panel) => noneLeft(panel.secrets),
      form: RetireSecrets,
    },
    { ...removeAction(DeletePanel), label: "Delete…" },
  ],
});

function usePanels(): Listed<Panel> {
  const list = useList(apiPath("panels"));
  const { again } = list;
  const { search } = useLocation();
  // The dialog of an import is in the URL, so this runs when that closes.
  useEffect(() => {
    if (search === "") {
      again();
    }
  }, [again, search]);
  return list;
}

function inUse(used: number, working: number): string {
  return working === 0
    ? "None left"
    : `${used.toLocaleString("en")} of ${working.toLocaleString("en")} in use`;
}

function Addresses({ panel }: { panel: Panel }) {
  return (
    <div>
      {panel.urls.map((url) => (
        <div key={url}>{url}</div>
      ))}
      <div className={t["muted"]}>
        {panel.enabled ? `Answered by ${panel.nodes.join(", ") || "no node"}` : "Switched off"}
      </div>
    </div>
  );
}
