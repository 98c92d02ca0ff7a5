import { useEffect, useRef, useState } from "react";
import type { ImportReport } from "~/platform/api/types/vpn";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldFrame, FieldStack } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { byId } from "~/platform/forms/choices";
import { FormDialog } from "~/platform/forms/FormDialog";
import { ImportSummary } from "./ImportSummary";
import { type ImportRequest, discardUpload, runImport, uploadFiles } from "./panelUpload";
import { useAction } from "~/platform/forms/useAction";
import { useEnclosingForm, useForm } from "~/platform/forms/useForm";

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

/** One run of the importer: a plan, or the import of a plan. */
interface Run {
  files: readonly File[];
  request: ImportRequest;
}

/** Leads from a panel's files to the plan, and from there to the import. */
export default function ImportPanel(props: { onClose(): void }) {
  const form = useForm("RunImportRequest", { software: "marzban" }, { starts: "default" });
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
  function submit(body: ImportRequest) {
    const { software, name, starts } = form.values;
    const start = starts === "default" ? undefined : starts === "on";
    const planned = { ...body, name: name || software, start, apply: false };
    void action.run({ files, request: shown ? { ...shown.request, apply: true } : planned });
  }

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
          : "Users keep their subscription URLs and their share links."
      }
      submit={report ? "Import" : "Show the plan"}
      action={action}
      form={form}
      reason={files.length === 0 ? "Choose the panel's files." : undefined}
      aside={report && !action.busy ? <Button onClick={back}>Back</Button> : null}
      onSubmit={submit}
      onClose={props.onClose}
    >
      {report ? (
        <ImportSummary report={report} />
      ) : (
        <SourceFields files={files} onFiles={setFiles} />
      )}
      {action.busy ? <output>{progress}</output> : null}
    </FormDialog>
  );
}

function SourceFields(props: { files: File[]; onFiles(files: File[]): void }) {
  const form = useEnclosingForm<"RunImportRequest", { starts: string }>();
  const { software } = form.values;
  const workers = useItems("nodes").items.filter(
    (node) => node.roles.includes("worker") && node.purposes.includes("vpn"),
  );
  const needed = PANELS.find((panel) => panel.value === software)?.files;
  return (
    <>
      <form.Select name="software" label="Panel" choices={PANELS} />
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
        <form.Checks name="nodes" label="Workers that get the inbounds" choices={byId(workers)} />
      ) : null}
      <form.Select name="starts" label="Inbounds and imported subscription URLs" choices={STARTS} />
      <More label="More">
        <form.Text
          name="name"
          label="Name"
          optional
          hint="Needed for a second panel of the same kind."
          placeholder={software}
        />
        <form.Text
          name="urls"
          label="Imported subscription URLs"
          optional
          hint="Enter them without their tokens, if the plan shows the wrong ones."
          placeholder="https://panel.example.org:8000/sub"
        />
        <form.Switch
          name="anyVersion"
          label="Any version"
          hint="Also read a newer version or a fork."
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
