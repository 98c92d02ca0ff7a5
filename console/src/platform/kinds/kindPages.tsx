import { useParams } from "react-router";
import type { Meta } from "~/platform/api/types/shared";
import type { Kind, ListedKind } from "./kind";
import { KindList } from "./KindList";
import { KindPage } from "./KindPage";

/** The list and the resource page of a kind, as a module exports them for its product. */
export function kindPages<T extends Meta>(kind: ListedKind<T>) {
  return { List: () => <KindList kind={kind} />, Item: itemPage(kind) };
}

export function itemPage<T extends Meta>(kind: Kind<T>) {
  return function ItemPage() {
    return <KindPage key={useParams()["id"]} kind={kind} />;
  };
}
