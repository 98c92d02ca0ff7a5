import { Conditions } from "./Conditions";
import { type ComponentProps, type ReactNode, useState } from "react";
import { Link, Navigate, useParams } from "react-router";
import { asProblem } from "~/platform/api/problem";
import type { Meta } from "~/platform/api/types/shared";
import { Card, CardHead } from "~/platform/ui/Card";
import { Empty } from "~/platform/ui/Empty";
import { Fact, Facts } from "~/platform/ui/Facts";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { exact } from "~/platform/util/time";
import { ItemActions } from "./ItemActions";
import { type Kind, useResources } from "./kind";
import styles from "./Kind.module.css";

/** The page of the resource whose id or name is in the URL: its facts and its actions. */
export function KindPage<T extends Meta>({ kind }: { kind: Kind<T> }) {
  const { id } = useParams();
  const { home = kind.path } = kind;
  const { items, error, again } = useResources(kind, id);
  const [seen, setSeen] = useState<T>();
  // The id of the last match keeps a page that was opened by name through a renaming.
  const wanted = seen?.id ?? id;
  const item = items?.find((each) => each.id === wanted || each.name === wanted);
  if (item !== undefined && seen === undefined) {
    setSeen(item);
  }
  if (item === undefined) {
    return seen && items ? (
      <Navigate to={home} replace />
    ) : (
      <Missing what={kind.noun} list={home} synced={items !== undefined} error={error} />
    );
  }
  const labels = Object.entries(item.labels).map(([key, value]) => `${key}=${value}`);
  return (
    <Page
      title={kind.nameOf?.(item) ?? item.name}
      text={kind.noun}
      actions={<ItemActions kind={kind} item={item} again={again} />}
    >
      <Conditions of={item} />
      <div className={styles["cards"]}>
        <FactCard title="Overview">
          {[...kind.columns, ...(kind.facts ?? [])].map(({ name, of }) => (
            <Fact key={name} name={name}>
              {orNone(of(item))}
            </Fact>
          ))}
          {labels.length > 0 ? <Fact name="Labels">{labels.join(", ")}</Fact> : null}
          <Fact name="Created">{exact(item.createdAt)}</Fact>
          <Fact name="Id">
            <code>{item.id}</code>
          </Fact>
        </FactCard>
        {kind.Cards ? <kind.Cards item={item} /> : null}
      </div>
      {kind.Details ? <kind.Details item={item} /> : null}
    </Page>
  );
}

const orNone = (value: ReactNode) => (value === "" ? "None" : (value ?? "None"));

/** A card on a resource's page. */
export function InfoCard(props: { title: string; action?: ReactNode; children: ReactNode }) {
  return (
    <Card>
      <CardHead title={props.title} action={props.action} />
      <div className={styles["inside"]}>{props.children}</div>
    </Card>
  );
}

/** A group of facts on a resource's page. */
export function FactCard(props: ComponentProps<typeof InfoCard>) {
  return (
    <InfoCard {...props}>
      <Facts>{props.children}</Facts>
    </InfoCard>
  );
}

/** A card for sections of the map's side panel, which have their own headings. */
export function PanelCard(props: { children: ReactNode }) {
  return <Card className={styles["inside"]}>{props.children}</Card>;
}

/** The placeholder for a page whose resource is still loading or does not exist. */
export function Missing(props: { what: string; list: string; synced: boolean; error?: unknown }) {
  return (
    <Page title={props.what}>
      {props.error ? <Notice tone="bad">{asProblem(props.error).detail}</Notice> : null}
      {props.synced ? (
        <Empty title={`${props.what} not found`} action={<Link to={props.list}>Show all</Link>}>
          It was deleted, or the address is mistyped.
        </Empty>
      ) : null}
      {props.synced || props.error ? null : <Skeleton rows={3} />}
    </Page>
  );
}
