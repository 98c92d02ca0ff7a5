import { withoutOptions } from "~/platform/api/messages";
import { useState } from "react";
import type { ImportReport } from "~/platform/api/types/vpn";
import { Fact, Facts } from "~/platform/ui/Facts";
import { TextField } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { Notice } from "~/platform/ui/Notice";
import { plural } from "~/platform/util/words";
import styles from "./ImportSummary.module.css";

const SHOWN_USERS = 50;

/** The plan or the result of an import: in sum, and for each inbound and user. */
export function ImportSummary({ report }: { report: ImportReport }) {
  const { totals } = report;
  const [search, setSearch] = useState("");
  const all = totals.asTheyAre + totals.changed + totals.incomplete;
  const found = report.users.filter((user) =>
    user.name.toLowerCase().includes(search.toLowerCase()),
  );
  const missing = report.inbounds.filter(
    (each) => each.outcome === "refused" || each.outcome === "skipped",
  );
  return (
    <>
      <Facts>
        <Fact name="Users">{`${totals.asTheyAre} as they are, ${totals.changed} with changes, ${totals.incomplete} with losses`}</Fact>
        <Fact name="In Covey">{`${totals.created} new, ${totals.updated} updated, ${totals.refused} refused`}</Fact>
        <Fact name="Imported subscription URLs">{report.urls.join(", ") || "None"}</Fact>
        <Fact name="Files read">
          {report.files.map((file) => file.split("/").pop()).join(", ")}
        </Fact>
        <Fact name="Serving">{report.started ? "On" : "Off"}</Fact>
      </Facts>
      {missing.length > 0 ? (
        <Notice tone="bad" title="Inbounds that do not come">
          <Items items={missing} />
        </Notice>
      ) : null}
      <Findings
        tone="warn"
        title="What cannot come"
        notes={report.notes.filter((note) => note.lost)}
      />
      <Findings
        tone="info"
        title="What changes"
        notes={report.notes.filter((note) => !note.lost)}
      />
      <More label={plural(report.inbounds.length, "inbound")}>
        <Items items={report.inbounds} />
      </More>
      <More label={plural(all, "user")}>
        <TextField
          label="Find a user"
          hint={`Shows up to ${SHOWN_USERS} of ${report.users.length}, those with notes first.`}
          value={search}
          onChange={setSearch}
          // Enter would submit the form, which imports.
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
        <Items items={found.slice(0, SHOWN_USERS)} />
      </More>
    </>
  );
}

function Findings(props: { tone: "warn" | "info"; title: string; notes: ImportReport["notes"] }) {
  return props.notes.length === 0 ? null : (
    <Notice tone={props.tone} title={props.title}>
      <ul className={styles["list"]}>
        {props.notes.map((note) => (
          <li key={note.text}>
            {note.users > 0 ? `${plural(note.users, "user")}: ` : ""}
            {withoutOptions(note.text)}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

function Items(props: { items: ImportReport["users"] }) {
  return (
    <ul className={styles["list"]}>
      {props.items.map((item) => (
        <li key={item.name + item.detail}>
          <strong>
            <bdi>{item.name}</bdi>
          </strong>
          {item.detail ? ` (${item.detail})` : ""}: {item.outcome}.{" "}
          {withoutOptions(item.notes.join(" "))}
        </li>
      ))}
    </ul>
  );
}
