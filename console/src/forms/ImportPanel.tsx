import { useEffect, useRef, useState } from "react";
import type { ImportReport } from "~/api/types/vpn";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { CheckList } from "~/ui/CheckList";
import { Dialog, DialogBody, DialogFooter } from "~/ui/Dialog";
import { FieldFrame, FieldStack, TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { ImportSummary } from "./ImportSummary";
import { type ImportRequest, discardUpload, runImport, uploadFiles } from "./panelUpload";
import { useAction } from "./useAction";
import { useFields } from "./useFields";

const PANELS = [
  {
    value: "marzban",
    label: "Marzban",
    files:
      "db.sqlite3 (or a dump) and xray_config.json from /var/lib/marzban, and /opt/marzban/.env.",
  },
  {
    value: "pasarguard",
    label: "PasarGuard",
    files: "db.sqlite3 from /var/lib/pasarguard (or a dump), and /opt/pasarguard/.env.",
  },
  {
    value: "remnawave",
    label: "Remnawave",
    files: "A .sql file from pg_dump, and /opt/remnawave/.env.",
  },
  {
    value: "3x-ui",
    label: "3x-ui",
    files: "The panel's backup, or x-ui.db and x-ui.db-wal from /etc/x-ui.",
  },
];

const STARTS = [
  { value: "default", label: "Start them, unless the panel was imported before" },
  { value: "off", label: "Keep them off: the old panel still has the ports" },
  { value: "on", label: "Start them" },
];

const EMPTY = {
  software: "marzban",
  nodes: [] as readonly string[],
  start: "default",
  name: "",
  urls: "",
  anyVersion: false,
};

/** One run of the importer: a plan, or the import of a plan. */
interface Run {
  files: readonly File[];
  request: ImportRequest;
}

function requestOf(fields: typeof EMPTY): ImportRequest {
  return {
    software: fields.software,
    apply: false,
    name: fields.name.trim() || fields.software,
    nodes: [...fields.nodes],
    urls: fields.urls.split(/\s+/).filter((url) => url !== ""),
    anyVersion: fields.anyVersion,
    ...(fields.start === "default" ? {} : { start: fields.start === "on" }),
  };
}

/** Leads from a panel's files to the plan, and from there to the import. */
export default function ImportPanel(props: { onClose(): void }) {
  const [fields, set] = useFields(EMPTY);
  const [files, setFiles] = useState<File[]>([]);
  const [progress, setProgress] = useState("");
  const [shown, setShown] = useState<Run & { report: ImportReport }>();
  const report = shown?.report;
  const upload = useRef({ id: "", abort: () => {} });
  useEffect(() => {
    const current = upload.current;
    return () => {
      current.abort();
      if (current.id !== "") {
        void discardUpload(current.id);
      }
    };
  }, []);

  const action = useAction(async (run: Run) => {
    const { apply } = run.request;
    if (!apply) {
      const controller = new AbortController();
      upload.current.abort = () => controller.abort();
      const show = (share: number) => setProgress(`Uploading: ${Math.round(share * 100)} %`);
      upload.current.id = await uploadFiles(run.files, show, controller.signal);
    }
    setProgress(apply ? "Importing…" : "Reading the database…");
    const result = await runImport(upload.current.id, run.request);
    if (apply) {
      await discardUpload(upload.current.id);
      upload.current.id = "";
    }
    return { ...run, report: result };
  }, setShown);

  // The fields can change while a plan is made, so the import repeats the plan's own request.
  const submit = () =>
    void action.run({
      files,
      request: shown ? { ...shown.request, apply: true } : requestOf(fields),
    });

  function back() {
    setShown(undefined);
    // "Ask again" would import a plan that is no longer shown.
    action.clear();
  }

  if (report && !report.planned) {
    return <Imported report={report} onClose={props.onClose} />;
  }
  return (
    <FormDialog
      scope="topology"
      title={report ? "Check the plan" : "Import from another panel"}
      description={
        report && !action.busy
          ? "Nothing has changed yet."
          : "Users keep their links and their server lines."
      }
      submit={report ? "Import" : "Show the plan"}
      action={action}
      fields={[]}
      reason={files.length === 0 ? "Choose the panel's files." : undefined}
      aside={report && !action.busy ? <Button onClick={back}>Back</Button> : null}
      onSubmit={submit}
      onClose={props.onClose}
    >
      {report ? (
        <ImportSummary report={report} />
      ) : (
        <SourceFields form={[fields, set]} files={files} onFiles={setFiles} />
      )}
      {action.busy ? <output>{progress}</output> : null}
    </FormDialog>
  );
}

function SourceFields(props: {
  form: ReturnType<typeof useFields<typeof EMPTY>>;
  files: File[];
  onFiles(files: File[]): void;
}) {
  const [fields, set] = props.form;
  const workers = useItems("nodes").items.filter(
    (node) => node.roles.includes("worker") && node.purposes.includes("vpn"),
  );
  const needed = PANELS.find((panel) => panel.value === fields.software)?.files;
  return (
    <>
      <SelectField
        label="Panel"
        value={fields.software}
        choices={PANELS}
        onChange={set("software")}
      />
      <FieldFrame
        label="Files"
        hint={`${needed} Add the TLS certificates and keys under their own names.`}
      >
        {({ id, describedBy }) => (
          <input
            id={id}
            type="file"
            multiple
            aria-describedby={describedBy}
            onChange={(event) => props.onFiles([...(event.target.files ?? [])])}
          />
        )}
      </FieldFrame>
      {props.files.length > 0 ? (
        <p>Chosen: {props.files.map((file) => file.name).join(", ")}</p>
      ) : null}
      {workers.length > 1 ? (
        <CheckList
          label="Workers that get the inbounds"
          items={workers.map((node) => ({ value: node.id, label: node.name }))}
          chosen={fields.nodes}
          onChange={set("nodes")}
        />
      ) : null}
      <SelectField
        label="Inbounds and old links"
        value={fields.start}
        choices={STARTS}
        onChange={set("start")}
      />
      <More label="More" wrong={false}>
        <TextField
          label="Name"
          optional
          hint="Needed for a second panel of the same kind."
          placeholder={fields.software}
          value={fields.name}
          onChange={set("name")}
        />
        <TextField
          label="Addresses of the old links"
          optional
          hint="Links without their tokens, if the plan shows the wrong ones."
          placeholder="https://panel.example.org:8000/sub"
          value={fields.urls}
          onChange={set("urls")}
        />
        <Switch
          label="Any version"
          hint="Also read a newer version or a fork."
          checked={fields.anyVersion}
          onChange={set("anyVersion")}
        />
      </More>
    </>
  );
}

function Imported(props: { report: ImportReport; onClose(): void }) {
  return (
    <Dialog
      title={`Imported ${props.report.name}`}
      description="Import again at any time to bring over what is new."
      onClose={props.onClose}
    >
      <DialogBody>
        <FieldStack>
          <ImportSummary report={props.report} />
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button look="primary" onClick={props.onClose}>
          Done
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
