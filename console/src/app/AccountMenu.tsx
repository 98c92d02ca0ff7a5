import { ChevronsUpDown, LogOut, Monitor, Moon, Sun } from "lucide-react";
import { useCallback } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useAction } from "~/platform/forms/useAction";
import { Menu, MenuGroup, MenuItem, MenuLine } from "~/platform/ui/Menu";
import { sentence } from "~/platform/util/words";
import styles from "./AccountMenu.module.css";
import { useSession } from "~/platform/session/session";
import { type Theme, useTheme } from "./theme";

const THEMES: readonly { theme: Theme; label: string; icon: typeof Sun }[] = [
  { theme: "light", label: "Light", icon: Sun },
  { theme: "dark", label: "Dark", icon: Moon },
  { theme: "system", label: "System", icon: Monitor },
];

/** The account menu: the current user, the theme and logging out. */
export function AccountMenu() {
  const { session, ended } = useSession();
  const [theme, setTheme] = useTheme();
  const send = useCallback(() => call(apiPath("/v1/session"), { method: "DELETE" }), []);
  const logOut = useAction(send, ended);
  return (
    <Menu
      align="start"
      trigger={
        <button type="button" className={styles["account"]}>
          <span className={styles["initial"]} aria-hidden>
            {session.admin.charAt(0).toUpperCase()}
          </span>
          <span className={styles["who"]}>
            <span className={styles["name"]}>{session.admin}</span>
            <span className={styles["role"]}>{sentence(session.role)}</span>
          </span>
          <ChevronsUpDown size={13} aria-hidden />
        </button>
      }
    >
      <MenuGroup label="Theme">
        {THEMES.map(({ theme: each, label, icon: Icon }) => (
          <MenuItem key={each} icon={<Icon size={14} />} onSelect={() => setTheme(each)}>
            {label}
            {theme === each ? " ✓" : ""}
          </MenuItem>
        ))}
      </MenuGroup>
      <MenuLine />
      <MenuItem icon={<LogOut size={14} />} onSelect={() => void logOut.run(undefined)}>
        Log out
      </MenuItem>
    </Menu>
  );
}
