import type { ReactNode } from "react";
import { Link } from "react-router";
import { Card, CardHead } from "~/ui/Card";
import { Empty } from "~/ui/Empty";
import { Facts } from "~/ui/Facts";
import { Page } from "~/ui/Page";
import { Skeleton } from "~/ui/Skeleton";
import styles from "./Guests.module.css";

/** A group of facts on the page of an instance or a volume. */
export function FactCard(props: { title: string; action?: ReactNode; children: ReactNode }) {
  return (
    <Card>
      <CardHead title={props.title} action={props.action} />
      <div className={styles["inside"]}>
        <Facts>{props.children}</Facts>
      </div>
    </Card>
  );
}

/** The placeholder for a details page whose resource is still loading or does not exist. */
export function Missing(props: { what: string; list: string; synced: boolean }) {
  return (
    <Page title={props.what}>
      {props.synced ? (
        <Empty title={`${props.what} not found`} action={<Link to={props.list}>Show all</Link>}>
          It was deleted, or the address is mistyped.
        </Empty>
      ) : (
        <Skeleton rows={3} />
      )}
    </Page>
  );
}
