import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Link } from "react-router";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { Card, CardHead } from "~/platform/ui/Card";
import { Empty } from "~/platform/ui/Empty";
import { TextField } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { Segments } from "~/platform/ui/Segments";
import { Skeleton } from "~/platform/ui/Skeleton";
import { binary } from "~/platform/util/bytes";
import { exact } from "~/platform/util/time";
import { useParam } from "~/platform/util/useParam";
import { type Entry, configQuery } from "./api";
import { Editor } from "./Editor";
import styles from "./FilesPage.module.css";
import { History } from "./History";
import { Rules } from "./Rules";
import { WithText } from "./WithText";

const MAX_LISTED = 200;
const TABS = [
  { value: "edit", label: "Edit" },
  { value: "history", label: "History" },
] as const;

/** The configuration files that all nodes share. */
export default function FilesPage() {
  const { data, error } = useQuery(configQuery(apiPath("config-files")));
  const [path] = useParam("path");
  const usage = data ? ` ${binary(data.usedBytes)} of ${binary(data.capacityBytes)} used.` : "";
  return (
    <Page title="Files" text={`Every node has these files in /etc/covey/cluster.${usage}`}>
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {data ? (
        <div className={styles["columns"]}>
          <FileList entries={data.items} selected={path} />
          {path ? (
            <div key={path} className={styles["stack"]}>
              <FileCard path={path} />
              <Rules path={path} />
            </div>
          ) : (
            <Empty title="No file is open">Choose a file, or type a path to create one.</Empty>
          )}
        </div>
      ) : (
        !error && <Skeleton rows={4} />
      )}
    </Page>
  );
}

const linkTo = (path: string) => `?path=${encodeURIComponent(path)}`;

function FileList({ entries, selected }: { entries: readonly Entry[]; selected: string | null }) {
  const [search, setSearch] = useState("");
  const files = entries.filter((entry) => entry.type === "file" && entry.path.includes(search));
  const isNew = /[^/]$/.test(search) && !entries.some((entry) => entry.path === search);
  return (
    <Card className={styles["sidebar"]}>
      <TextField label="Find or create a file" mono value={search} onChange={setSearch} />
      <nav aria-label="Configuration files" className={styles["list"]}>
        {files.slice(0, MAX_LISTED).map(({ path }) => (
          <Link key={path} to={linkTo(path)} aria-current={path === selected || undefined}>
            {path}
          </Link>
        ))}
        {isNew ? (
          <Link to={linkTo(search)} onClick={() => setSearch("")}>
            + Create {search}
          </Link>
        ) : null}
      </nav>
      {files.length > MAX_LISTED ? <p>Type to find {files.length - MAX_LISTED} more.</p> : null}
    </Card>
  );
}

function FileCard({ path }: { path: string }) {
  const { data, error, isFetched } = useQuery({
    ...configQuery(apiPath("config-files/history"), { path }),
    retry: false,
  });
  const [tab, setTab] = useParam("tab");
  const current = data?.items[0];
  if (!isFetched) {
    return <Skeleton rows={6} />;
  }
  if (!data && error && asProblem(error).status !== 404) {
    return <Notice tone="bad">{asProblem(error).detail}</Notice>;
  }
  return (
    <Card>
      <CardHead
        title={path}
        text={
          current
            ? `${current.type === "deleted" ? "Deleted" : "Changed"} by ${current.author.actor}, ${exact(current.author.at)}`
            : "New file"
        }
        action={
          current ? (
            <Segments
              label="View"
              value={tab === "history" ? tab : "edit"}
              choices={TABS}
              onChange={setTab}
            />
          ) : null
        }
      />
      <div className={styles["body"]}>
        {tab === "history" && data && current ? (
          <History versions={data.items} current={current} />
        ) : (
          <WithText entry={current}>
            {(saved) => <Editor path={path} current={current} saved={saved} />}
          </WithText>
        )}
      </div>
    </Card>
  );
}
