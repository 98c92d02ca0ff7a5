import { type LucideIcon, Pencil, Trash2 } from "lucide-react";
import { type ComponentType, type ReactNode, createElement } from "react";
import { call } from "~/platform/api/client";
import type { PathFor } from "~/platform/api/operations";
import type { ApiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Session } from "~/platform/api/types/work";
import type { DialogKind } from "~/platform/navigation/useDialog";
import type { WriteScope } from "~/platform/session/useWriteReason";
import type { Listed } from "~/platform/live/useList";

import { Confirm } from "~/platform/forms/Confirm";

/** The props of a dialog. It calls `onClose` when it is cancelled, and when it has succeeded. */
export interface Closes {
  onClose(): void;
}

/** One fact about a resource: a column of its list, and a line on its page. */
export interface Column<T> {
  name: string;
  of(item: T): ReactNode;
  /** Lets the column wrap, and take the free width or about a third. */
  width?: "grow" | "wraps";
}

/** Something that can be done with a resource. It has one of `dialog`, `form` and `run`. */
export interface ItemAction<T> {
  /** Ends in an ellipsis if it opens a dialog. */
  label: string;
  icon: LucideIcon;
  danger?: boolean;
  /** Defaults to the kind's. An action that only reads is open to every role. */
  scope?: WriteScope | "read";
  /** Why it does not apply to this resource. */
  reason?(item: T, session: Session): string | undefined;
  /** A dialog that is in the URL, so that other pages can open it too. */
  dialog?: DialogKind;
  form?: ComponentType<Closes & { item: T }>;
  run?(item: T): Promise<unknown>;
}

/** Declares the page of each resource of a kind. */
export interface Kind<T extends Meta> {
  /** The singular, as a sentence starts with it. */
  noun: string;
  /** A resource's page is at `PATH/ID`. */
  path: string;
  /** The page that lists the resources, if that is not `path`. */
  home?: string;
  /** Decides which roles may change it, and which locks apply. */
  scope: WriteScope;
  /** The resources. On a resource's page, it is enough to return the one with this id or name. */
  useList(id?: string): Listed<T>;
  nameOf?(item: T): string;
  /** Follows the name in a row. */
  Mark?: ComponentType<{ item: T }>;
  columns: readonly Column<T>[];
  /** Facts that only the page shows. */
  facts?: readonly Column<T>[];
  actions: readonly ItemAction<T>[];
  /** A menu of its own, which rows show instead of `actions`. */
  Menu?: ComponentType<{ item: T }>;
  /** Cards beside the facts. */
  Cards?: ComponentType<{ item: T }>;
  /** What follows the cards, in full width. */
  Details?: ComponentType<{ item: T }>;
}

/** Declares a kind's list too. */
export interface ListedKind<T extends Meta> extends Kind<T> {
  title: string;
  text: string;
  /** Makes the list a whole page with this icon in its empty state. Otherwise it is a card. */
  icon?: LucideIcon;
  empty: ReactNode;
  create: { label: string; scope?: WriteScope; dialog?: DialogKind; form?: ComponentType<Closes> };
}

export function editAction<T>(form: ItemAction<T>["form"]): ItemAction<T> {
  return { label: "Edit…", icon: Pencil, form };
}

/** Removes a resource after the confirmation in `form`. */
export function removeAction<T>(form: ItemAction<T>["form"]): ItemAction<T> {
  return { label: "Remove…", icon: Trash2, danger: true, form };
}

/** Removes a resource after a plain question. `text` says what follows from that. */
export function removeConfirmed<T extends Meta>(
  path: (id: string) => ApiPath<PathFor<"DELETE">>,
  text = "This cannot be undone.",
  verb: "Remove" | "Revoke" = "Remove",
  done = (item: T) => `${item.name} is removed`,
): ItemAction<T> {
  const form = ({ item, onClose }: Closes & { item: T }) =>
    createElement(Confirm, {
      title: `${verb} ${item.name}`,
      text,
      submit: verb,
      done: done(item),

      run: (requestId) => call(path(item.id), { method: "DELETE", requestId }),
      onClose,
    });
  return { label: `${verb}…`, icon: Trash2, danger: true, form };
}

/** Reads a kind's resources. */
export function useResources<T extends Meta>(kind: Kind<T>, id?: string): Listed<T> {
  // oxlint-disable-next-line react/hooks -- A kind is a constant, so this is always the same hook.
  return kind.useList(id);
}
