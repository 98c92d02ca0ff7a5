import type { ReactNode } from "react";
import { Logo } from "~/platform/ui/Logo";
import { useTitle } from "~/platform/ui/Page";
import styles from "./Frame.module.css";

/** The layout of the pages that come before the console, such as the login. */
export function Frame(props: { title: string; text: ReactNode; children: ReactNode }) {
  useTitle(props.title);
  return (
    <main className={styles["frame"]}>
      <div className={styles["card"]}>
        <Logo size={36} />
        <h1 className={styles["title"]}>{props.title}</h1>
        <p className={styles["text"]}>{props.text}</p>
        {props.children}
      </div>
    </main>
  );
}
