import { apiPath } from "~/platform/api/paths";
import type { Admin } from "~/platform/api/types/work";
import { useSession } from "~/platform/session/session";
import type { ListedKind } from "~/platform/kinds/kind";
import { KindList } from "~/platform/kinds/KindList";
import { itemPage } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { day } from "~/platform/util/time";
import { sentence } from "~/platform/util/words";
import { AdminMenu } from "./AdminMenu";
import { NewAdmin } from "./NewAdmin";
import { Oidc } from "./Oidc";
import styles from "~/platform/ui/settings.module.css";

const ADMINS: ListedKind<Admin> = {
  noun: "Administrator",
  title: "Administrators",
  text: "Who may log in here. Operators run instances, support manages VPN users, and viewers change nothing.",
  empty: "No administrators found.",
  path: "/settings/administrators",
  scope: "other",
  useList: () => useList(apiPath("/v1/admins")),
  Mark: You,
  columns: [
    { name: "Role", of: (admin) => sentence(admin.role) },
    { name: "Password", of: passwordOf },
    {
      name: "Second factor",
      of: (admin) => (admin.oidc ? "The provider’s" : admin.totp ? "On" : "Off"),
    },
    { name: "Since", of: (admin) => day(admin.createdAt) },
  ],
  create: { label: "New administrator", form: NewAdmin },
  actions: [],
  Menu: AdminMenu,
};

export const Item = itemPage(ADMINS);

export function Administrators() {
  const { items, again } = useList(apiPath("/v1/admins"));
  return (
    <>
      <KindList kind={ADMINS} />
      {/* Its key makes it read the removed accounts again. */}
      {items === undefined ? null : <Oidc key={items.length} onChanged={again} />}
    </>
  );
}

function You({ item }: { item: Admin }) {
  return item.name === useSession().session.admin ? (
    <span className={styles["you"]}> (you)</span>
  ) : null;
}

function passwordOf(admin: Admin): string {
  if (admin.oidc) {
    return "Single sign-on";
  }
  return admin.mustChangePassword ? "To be changed at the next log-in" : "Own";
}
