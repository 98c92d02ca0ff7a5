import { FormProblem } from "~/platform/forms/FormProblem";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { TextArea } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { type Entry, useWrite } from "./api";
import { Diff } from "./Diff";
import { useDraft } from "~/platform/forms/useDraft";
import styles from "./FilesPage.module.css";
import { encode } from "./text";

/** Edits a file. It overwrites somebody else's change only after showing it. */
export function Editor(props: { path: string; current: Entry | undefined; saved: string }) {
  const { path, current, saved } = props;
  const digest = current?.digest ?? "";
  const [draft, setDraft] = useDraft(path);
  const action = useWrite(() => {
    setDraft(undefined);
    showToast(`Saved ${path}`);
  });
  const reason = useWriteReason();
  const text = draft?.text ?? saved;
  const unchanged = text === saved ? "There are no changes." : undefined;
  const conflict = !unchanged && draft?.digest !== digest;
  return (
    <>
      <TextArea
        label="Content"
        mono
        rows={14}
        value={text}
        onChange={(next) =>
          setDraft(next === saved ? undefined : { text: next, digest: draft?.digest ?? digest })
        }
      />
      {conflict ? (
        <Notice tone="warn" live title="The file has changed.">
          {current?.author.actor} wrote version {current?.version} while you were editing. Compare
          it with yours below.
        </Notice>
      ) : null}
      <FormProblem problem={action.problem} onAgain={() => void action.again()} />
      <div className={styles["buttons"]}>
        <Button
          look={conflict ? "danger" : "primary"}
          busy={action.busy}
          reason={reason ?? (digest === "" ? undefined : unchanged)}
          onClick={() =>
            void action.run({ action: "put", path, content: encode(text), expectedDigest: digest })
          }
        >
          {conflict ? "Overwrite" : "Save"}
        </Button>
        <Button
          reason={unchanged}
          onClick={() => {
            setDraft(undefined);
            action.clear();
          }}
        >
          Discard changes
        </Button>
      </div>
      {unchanged ? null : <Diff before={saved} after={text} left="Saved" right="Yours" />}
    </>
  );
}
