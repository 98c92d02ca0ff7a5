import type { Choice } from "~/platform/ui/Select";

/** Select options whose value and label are the item's name. */
export function named(items: readonly { name: string }[] | undefined): Choice<string>[] {
  return (items ?? []).map(({ name }) => ({ value: name, label: name }));
}

/** Select options that show each item's name and send its id. */
export function byId(items: readonly { id: string; name: string }[] | undefined): Choice<string>[] {
  return (items ?? []).map(({ id, name }) => ({ value: id, label: name }));
}
