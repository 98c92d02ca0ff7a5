import { useState } from "react";
import { LogLines } from "~/cluster/operations/LogLines";
import { DATE_ERROR } from "~/platform/forms/codecs";
import { TextField } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { SelectField } from "~/platform/ui/SelectField";
import { useParam } from "~/platform/util/useParam";
import { useSettled } from "~/platform/util/useSettled";
import styles from "./LogView.module.css";
import { type LogLine, MOST_LINES } from "./logStream";
import { useLog } from "./useLog";

const SETTLED_MILLIS = 300;
const USUAL_LINES = 200;
const TIME = new Intl.DateTimeFormat("sv-SE", { dateStyle: "short", timeStyle: "medium" });

/** The text of a field for a local time; null while the browser cannot read it. */
type Time = string | null;

/** Shows and searches the logs at a URL. With `named`, each line says which instance wrote it. */
export function LogView({ url, named }: { url: string; named?: boolean }) {
  const [only, choose] = useParam("instance", { replace: true });
  const [grep, setGrep] = useState("");
  const [since, setSince] = useState<Time>("");
  const [until, setUntil] = useState<Time>("");
  const query = useSettled(
    since === null || until === null ? "" : queryOf(grep, since, until),
    SETTLED_MILLIS,
  );
  const { log, problem } = useLog(query === "" ? undefined : `${url}?${query}`, until === "");
  const all = log?.lines ?? [];
  const names = [
    ...new Set([...all.map(({ instance }) => instance), ...(only ? [only] : [])]),
  ].toSorted();
  const shown = all.filter(({ instance }) => !only || instance === only);
  const width = named ? Math.max(0, ...names.map((name) => name.length)) : undefined;
  const errorAt = (field: string) =>
    problem?.field === field ? problem.detail.replace(field, "This") : undefined;
  return (
    <>
      <div className={styles["filters"]}>
        <TextField
          label="Search the logs"
          placeholder="error|timeout"
          value={grep}
          error={errorAt("grep")}
          onChange={setGrep}
        />
        <TimeField label="Since" value={since} error={errorAt("since")} onChange={setSince} />
        <TimeField label="Until" value={until} error={errorAt("until")} onChange={setUntil} />
        {named ? (
          <SelectField
            label="Instance"
            value={only ?? ""}
            onChange={choose}
            choices={[
              { value: "", label: "All instances" },
              ...names.map((name) => ({ value: name, label: name })),
            ]}
          />
        ) : null}
      </div>
      {problem && problem.field === undefined ? <Notice tone="bad">{problem.detail}</Notice> : null}
      {[...new Set(log?.notices)].map((notice) => (
        <Notice key={notice} tone="warn">
          {notice}
        </Notice>
      ))}
      {all.length === MOST_LINES ? (
        <p>These are the last {MOST_LINES} lines. Set Until to see earlier ones.</p>
      ) : null}
      <LogLines lines={shown.map((line) => textOf(line, width))} tall />
      {log && shown.length === 0 ? (
        <p>{grep || since || until ? "No line matches." : "Nothing is logged yet."}</p>
      ) : null}
      {log || problem || query === "" ? null : <p>Reading…</p>}
    </>
  );
}

function queryOf(grep: string, since: string, until: string): string {
  const instant = (local: string) => local && new Date(local).toISOString();
  const fields = {
    grep,
    ignoreCase: grep && "true",
    since: instant(since),
    until: instant(until),
    lines: String(grep || since || until ? MOST_LINES : USUAL_LINES),
    follow: until ? "" : "true",
  };
  return Object.entries(fields)
    .filter(([, value]) => value !== "")
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join("&");
}

function textOf({ time, instance, line }: LogLine, width: number | undefined): string {
  return `${TIME.format(Date.parse(time))} ${width === undefined ? "" : `${instance.padEnd(width)} `}| ${line}`;
}

function TimeField(props: {
  label: string;
  value: Time;
  error: string | undefined;
  onChange(value: Time): void;
}) {
  return (
    <TextField
      label={props.label}
      type="datetime-local"
      max="2199-12-31T23:59"
      value={props.value ?? ""}
      error={props.value === null ? DATE_ERROR : props.error}
      onChange={props.onChange}
      onBlur={({ target }) => props.onChange(target.validity.badInput ? null : target.value)}
    />
  );
}
