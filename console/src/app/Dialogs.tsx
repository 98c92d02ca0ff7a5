import { DIALOGS } from "./products";
import type { DialogKind, OpenDialog } from "~/platform/navigation/useDialog";

/** Renders the dialog that the URL names. */
export function Dialogs({ open, onClose }: { open: OpenDialog; onClose(): void }) {
  const Named = Object.hasOwn(DIALOGS, open.kind) ? DIALOGS[open.kind as DialogKind] : undefined;
  return Named ? <Named key={`${open.kind}:${open.id}`} id={open.id} onClose={onClose} /> : null;
}
