import { useState } from "react";
import { call } from "~/platform/api/client";
import { type ApiPath, apiPath } from "~/platform/api/paths";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useItems } from "~/platform/live/hooks";
import { FieldFrame } from "~/platform/ui/Field";
import { showToast } from "~/platform/ui/toasts";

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

/** Uploads a file as an image. The same name and file resume an interrupted upload. */
export function UploadImage(props: Closes) {
  const images = useItems("images").items;
  const form = useForm("CreateImageRequest", { layout: "archive" });
  const { name, layout } = form.values;
  const [file, setFile] = useState<File>();
  const [percent, setPercent] = useState(0);
  const action = useAction(
    async (file: File, requestId: string) => {
      const body = { name, layout, bytes: file.size, digest: await sha256(file) };
      const image =
        images.find((each) => each.name === body.name && each.digest === body.digest) ??
        (await call(apiPath("images"), { method: "POST", body, requestId }));
      await send(apiPath("images/{image}/content", image.id), file, setPercent);
    },
    () => {
      showToast(`${name} is uploaded`);
      props.onClose();
    },
  );

  function choose(chosen: File | undefined) {
    setFile(chosen);
    const byEnding = LAYOUTS.find(({ value }) => chosen?.name.endsWith(`.${value}`));
    form.set("layout", byEnding?.value ?? layout);
  }

  return (
    <FormDialog
      title="Upload an image"
      submit={action.busy ? `Uploading: ${percent}%` : "Upload"}
      action={action}
      form={form}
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
      <form.Text name="name" label="Name" placeholder="web" />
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
      <form.Select name="layout" label="Type" choices={LAYOUTS} />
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
