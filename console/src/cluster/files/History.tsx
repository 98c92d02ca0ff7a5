import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { Button } from "~/platform/ui/Button";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { showToast } from "~/platform/ui/toasts";
import { bytes } from "~/platform/util/bytes";
import { exact } from "~/platform/util/time";
import { useParam } from "~/platform/util/useParam";
import { type Entry, useWrite } from "./api";
import { Diff } from "./Diff";
import styles from "./FilesPage.module.css";
import { WithText } from "./WithText";

/** Lists a file's versions, compares one with the current version, and restores it. */
export function History({ versions, current }: { versions: readonly Entry[]; current: Entry }) {
  const [chosen, choose] = useParam("version", { replace: true });
  const older = versions.slice(1).filter((entry) => entry.type === "file");
  const old = older.find((entry) => String(entry.version) === chosen) ?? older[0];
  const action = useWrite(() => showToast(`Reverted ${current.path}`));
  const reason = useWriteReason();
  return (
    <>
      {old ? (
        <>
          <WithText entry={old}>
            {(before) => (
              <WithText entry={current}>
                {(after) => (
                  <Diff
                    before={before}
                    after={after}
                    left={`Version ${old.version}`}
                    right="Current"
                  />
                )}
              </WithText>
            )}
          </WithText>
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
          <div className={styles["buttons"]}>
            <Button
              busy={action.busy}
              reason={reason}
              onClick={() =>
                void action.run({
                  action: "revert",
                  path: old.path,
                  version: old.version,
                  expectedDigest: current.digest,
                })
              }
            >
              Revert to version {old.version}
            </Button>
          </div>
        </>
      ) : null}
      <TableFrame label="Versions">
        <Head
          columns={["Version", "Changed", "By", "From", "Size", { name: "Actions", hidden: true }]}
        />
        <tbody>
          {versions.map((entry) => (
            <tr key={entry.version}>
              <td className={t["name"]}>{entry.version}</td>
              <td data-label="Changed">{exact(entry.author.at)}</td>
              <td data-label="By">{entry.author.actor}</td>
              <td data-label="From">{entry.author.source}</td>
              <td data-label="Size">
                {entry.type === "file" ? bytes(entry.sizeBytes) : entry.type}
              </td>
              <td className={t["actions"]}>
                {older.includes(entry) ? (
                  <Button
                    size="small"
                    aria-label={`Compare version ${entry.version}`}
                    reason={entry === old ? "Shown above." : undefined}
                    onClick={() => choose(String(entry.version))}
                  >
                    Compare
                  </Button>
                ) : null}
              </td>
            </tr>
          ))}
        </tbody>
      </TableFrame>
    </>
  );
}
