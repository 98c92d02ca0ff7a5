import { useCallback } from "react";
import { useParam } from "~/platform/util/useParam";

/** Has a key for each dialog. The list of products adds the keys by declaration merging. */
export interface DialogRegistry {}

/** The open dialog is in the URL: `?dialog=KIND` or `?dialog=KIND:ID`. */
export type DialogKind = keyof DialogRegistry;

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
