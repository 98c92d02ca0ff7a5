import { Menu as MenuIcon } from "lucide-react";
import { Suspense, useEffect, useRef, useState } from "react";
import { useLocation } from "react-router";
import { DataLossPrompt } from "~/platform/forms/DataLoss";
import { Dialog } from "~/platform/ui/Dialog";
import { IconButton } from "~/platform/ui/IconButton";
import { Skeleton } from "~/platform/ui/Skeleton";
import { ConnectionBanner } from "./ConnectionBanner";
import { Dialogs } from "./Dialogs";
import { Pages } from "./Pages";
import styles from "./Shell.module.css";
import { Sidebar } from "./Sidebar";
import { TopBar } from "./TopBar";
import { useDialog } from "~/platform/navigation/useDialog";

/** The layout of every page: sidebar, top bar, connection banner and content. */
export function Shell() {
  const [open, setOpen] = useState(false);
  const dialog = useDialog();
  const { pathname, hash } = useLocation();
  const page = useRef<HTMLElement>(null);
  // The pages share one scrolling element, which the browser does not reset.
  useEffect(() => {
    const target = document.getElementById(hash.slice(1));
    if (target === null) {
      page.current?.scrollTo(0, 0);
    } else {
      target.scrollIntoView();
    }
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- Runs for each new page.
  }, [pathname, hash]);
  return (
    <div className={styles["shell"]}>
      <a href="#page" className={styles["skip"]}>
        Skip to content
      </a>
      <div className={styles["side"]}>
        <Sidebar />
      </div>
      <div className={styles["main"]}>
        <TopBar
          menu={
            <IconButton
              name="Menu"
              className={styles["burger"]}
              icon={<MenuIcon size={18} />}
              onClick={() => setOpen(true)}
            />
          }
        />
        <ConnectionBanner />
        <main id="page" ref={page} className={styles["page"]} tabIndex={-1}>
          <Suspense fallback={<Waiting />}>
            <Pages />
          </Suspense>
        </main>
      </div>
      {dialog.open === null ? null : (
        <Suspense fallback={null}>
          <Dialogs open={dialog.open} onClose={dialog.close} />
        </Suspense>
      )}
      <DataLossPrompt />
      {open ? (
        <Dialog title="Covey" place="side" onClose={() => setOpen(false)}>
          <Sidebar onNavigate={() => setOpen(false)} />
        </Dialog>
      ) : null}
    </div>
  );
}

function Waiting() {
  return (
    <div className={styles["waiting"]}>
      <Skeleton rows={6} />
    </div>
  );
}
