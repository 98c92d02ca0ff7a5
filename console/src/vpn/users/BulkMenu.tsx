import { ChevronDown, Download, ListFilter, Upload } from "lucide-react";
import { useState } from "react";
import { ApiProblem } from "~/platform/api/problem";
import { Button } from "~/platform/ui/Button";
import { FieldFrame } from "~/platform/ui/Field";
import { Menu, MenuItem } from "~/platform/ui/Menu";

import { BulkDialog } from "./BulkDialog";
import { ChangeUsers } from "./ChangeUsers";
import { csvChange, exportCsv } from "./csv";

const MAX_CSV_BYTES = 256 * 1024 * 1024;

/** The actions on many users that need no selection. */
export function BulkMenu({ reason }: { reason: string | undefined }) {
  const [open, setOpen] = useState<"filter" | "csv">();
  const close = () => setOpen(undefined);
  return (
    <>
      <Menu trigger={<Button icon={<ChevronDown size={15} />}>Many users</Button>}>
        <MenuItem
          icon={<ListFilter size={14} />}
          reason={reason}
          onSelect={() => setOpen("filter")}
        >
          Change by filter…
        </MenuItem>
        <MenuItem icon={<Upload size={14} />} reason={reason} onSelect={() => setOpen("csv")}>
          Import CSV…
        </MenuItem>
        <MenuItem icon={<Download size={14} />} onSelect={() => exportCsv({ filter: undefined })}>
          Export all as CSV
        </MenuItem>
      </Menu>
      {open === "filter" ? <ChangeUsers change="extend" onClose={close} /> : null}
      {open === "csv" ? <ImportCsv onClose={close} /> : null}
    </>
  );
}

function ImportCsv(props: { onClose(): void }) {
  const [file, setFile] = useState<File>();
  return (
    <BulkDialog
      title="Import users from CSV"
      reason={file && file.size <= MAX_CSV_BYTES ? undefined : "Choose a file of at most 256 MiB."}
      change={async () => csvChange(utf8(await file?.arrayBuffer()))}
      onClose={props.onClose}
    >
      <FieldFrame
        label="CSV file"
        hint="Use the columns of an export; only the name is required. Existing users are updated."
        optional={false}
      >
        {({ id, describedBy }) => (
          <input
            id={id}
            type="file"
            accept=".csv,text/csv"
            aria-describedby={describedBy}
            onChange={(event) => setFile(event.target.files?.[0])}
          />
        )}
      </FieldFrame>
    </BulkDialog>
  );
}

function utf8(content: ArrayBuffer | undefined): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(content);
  } catch {
    throw new ApiProblem(400, "malformed_csv", 'The file is not UTF-8. Save it as "CSV UTF-8".');
  }
}
