import type { LucideIcon } from "lucide-react";
import { type ComponentType, lazy } from "react";
import type { Path, PathFor } from "~/platform/api/operations";
import type { Cluster } from "~/platform/api/types/cluster";
import type { Meta } from "~/platform/api/types/shared";
import type { Closes } from "~/platform/kinds/kind";
import { useItem } from "~/platform/live/hooks";
import type { KindName, Kinds } from "~/platform/live/store";

/** A place in the console: a page, the pages of the resources below it, or both. */
export interface Section {
  to: string;
  /** The entry in the sidebar, if it has one. */
  nav?: { label: string; icon: LucideIcon; count?(counts: Cluster["counts"]): number };
  /** The page at `to`. */
  List?: ComponentType;
  /** The page at `to/ID`. */
  Item?: ComponentType;
  /** Whether resellers have it too. */
  reseller?: boolean;
  /** A small list without an event stream, which the search reads when it opens. */
  search?: {
    kind: string;
    path: PathFor<"GET", { items: Meta[] }> & Exclude<Path, `${string}{${string}`>;
  };
}

export type UrlDialog = ComponentType<Closes & { id: string }>;
type Module<Name extends string, Props> = () => Promise<
  Record<NoInfer<Name>, ComponentType<Props>>
>;

/** Lazy-loads a module's component, by default its default export. */
export function page<Name extends string = "default">(load: Module<Name, object>, name?: Name) {
  return lazy(async () => ({ default: (await load())[name ?? ("default" as Name)] }));
}

/** Lazy-loads the `List` and the `Item` of a kind's module. */
export function pages(load: Module<"List" | "Item", object>): Pick<Section, "List" | "Item"> {
  return { List: page(load, "List"), Item: page(load, "Item") };
}

/** Lazy-loads a dialog that needs no resource. */
export function dialog(load: Module<"default", Closes & { id: string }>): UrlDialog {
  return lazy(load);
}

/** Lazy-loads a dialog and passes it the live resource that the URL names. */
export function about<K extends KindName, Name extends string = "default">(
  kind: K,
  load: Module<Name, Closes & { item: Kinds[K] }>,
  name?: Name,
): UrlDialog {
  const Loaded = lazy(async () => ({
    default: (await load())[name ?? ("default" as Name)] as ComponentType<
      Closes & { item: Kinds[K] }
    >,
  }));
  return function AboutItem(props) {
    const item = useItem(kind, props.id);
    return item === undefined ? null : <Loaded item={item} onClose={props.onClose} />;
  };
}
