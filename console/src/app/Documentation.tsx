import { BookOpen } from "lucide-react";
import { useEffect } from "react";
import { useLocation } from "react-router";
import { guideUrl } from "~/platform/navigation/documents";
import styles from "./Sidebar.module.css";

/** The sidebar's link to the guide for the current page. */
export function DocumentationEntry() {
  const href = guideUrl(useLocation().pathname);
  return (
    <a href={href} target="_blank" rel="noreferrer" className={styles["entry"]}>
      <BookOpen size={16} aria-hidden />
      <span className={styles["label"]}>Documentation</span>
    </a>
  );
}

/**
 * Continues to the documentation after a login. A master shows the console at these paths while a
 * request has no session, but never for a file's name, so this cannot loop.
 */
export function ToDocumentation() {
  const { pathname, hash } = useLocation();
  useEffect(() => {
    if (!pathname.endsWith(".html")) {
      location.replace(`${pathname === "/docs" ? "/docs/introduction" : pathname}.html${hash}`);
    }
  }, [pathname, hash]);
  return null;
}
