import { useState } from "react";
import { call } from "~/api/client";
import { apiPath, type ApiPath } from "~/api/paths";
import type { Image } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { FieldFrame, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { showToast } from "~/ui/toasts";
import type { Ends } from "~/pages/parts/Parts";

const CHUNK_BYTES = 256 * 1024;
/** Browsers hash a file only in one piece, in memory. */
const LARGEST_BYTES = 2 ** 31 - 1;

const LAYOUTS = [
  { value: "archive", label: "Container image (podman save, docker save)" },
  { value: "root", label: "Container root file system (tar)" },
  { value: "qcow2", label: "Disk (qcow2)" },
  { value: "raw", label: "Disk (raw)" },
  { value: "iso", label: "ISO" },
] as const;

interface Upload {
  name: string;
  layout: Image["layout"];
  file: File | undefined;
}

/** Uploads a file as an image. The same name and file resume an interrupted upload. */
export function UploadImage(props: Ends) {
  const images = useItems("images").items;
  const [fields, set] = useFields<Upload>({ name: "", layout: "archive", file: undefined });
  const [percent, setPercent] = useState(0);
  const action = useAction(
    async (file: File, requestId: string) => {
      const body = {
        name: fields.name.trim(),
        layout: fields.layout,
        bytes: file.size,
        digest: await sha256(file),
      };
      const image =
        images.find((each) => each.name === body.name && each.digest === body.digest) ??
        (await call(apiPath("images"), { method: "POST", body, requestId }));
      await send(apiPath("images/{image}/content", image.id), file, setPercent);
    },
    () => {
      showToast(`${fields.name} is uploaded`);
      props.onDone();
    },
  );
  const { file } = fields;

  function choose(chosen: File | undefined) {
    set("file")(chosen);
    set("layout")(
      LAYOUTS.find(({ value }) => chosen?.name.endsWith(`.${value}`))?.value ?? fields.layout,
    );
  }

  return (
    <FormDialog
      title="Upload an image"
      submit={action.busy ? `Uploading: ${percent}%` : "Upload"}
      action={action}
      fields={["name"]}
      reason={
        file === undefined
          ? "Choose a file."
          : file.size > LARGEST_BYTES
            ? "Get a file of 2 GiB or more from a URL."
            : undefined
      }
      onSubmit={() => file && void action.run(file)}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="web"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <FieldFrame label="File" hint="Not compressed, and smaller than 2 GiB." optional={false}>
        {({ id, describedBy }) => (
          <input
            id={id}
            type="file"
            aria-describedby={describedBy}
            onChange={(event) => choose(event.target.files?.[0])}
          />
        )}
      </FieldFrame>
      <SelectField label="Type" value={fields.layout} choices={LAYOUTS} onChange={set("layout")} />
    </FormDialog>
  );
}

async function sha256(file: File): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", await file.arrayBuffer());
  return Array.from(new Uint8Array(digest), (b) => b.toString(16).padStart(2, "0")).join("");
}

async function send(
  path: ApiPath<"images/{image}/content">,
  file: File,
  onProgress: (percent: number) => void,
): Promise<void> {
  const put = (body: Blob, offset?: number) =>
    call(path, { method: "PUT", query: { offset }, body });
  let { arrived } = await put(new Blob());
  while (arrived < file.size) {
    onProgress(Math.floor((100 * arrived) / file.size));
    ({ arrived } = await put(file.slice(arrived, arrived + CHUNK_BYTES), arrived));
  }
}
