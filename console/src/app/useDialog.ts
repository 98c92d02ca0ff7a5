import { useCallback } from "react";
import type { DIALOGS } from "~/products";
import { useParam } from "~/util/useParam";

/** The open dialog is in the URL: `?dialog=KIND` or `?dialog=KIND:ID`. */
export type DialogKind = keyof typeof DIALOGS;

export interface OpenDialog {
  kind: string;
  id: string;
}

export function useDialog(): {
  open: OpenDialog | null;
  show(kind: DialogKind, id?: string): void;
  close(): void;
} {
  const [value, set] = useParam("dialog");
  const colon = value?.indexOf(":") ?? -1;
  return {
    open:
      value === null
        ? null
        : colon < 0
          ? { kind: value, id: "" }
          : { kind: value.slice(0, colon), id: value.slice(colon + 1) },
    show: useCallback((kind, id) => set(id === undefined ? kind : `${kind}:${id}`), [set]),
    close: useCallback(() => set(null), [set]),
  };
}
