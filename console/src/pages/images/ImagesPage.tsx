import { Disc3 } from "lucide-react";
import { useCallback, useState } from "react";
import { call } from "~/api/client";
import type { BodyOf } from "~/api/operations";
import { apiPath } from "~/api/paths";
import type { Image } from "~/api/types/instance";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { FormDialog } from "~/forms/FormDialog";
import { RemoveDialog } from "~/forms/RemoveDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useLive } from "~/live/hooks";
import { useList, useStreamed } from "~/live/useList";
import { IMAGE_TYPES } from "~/pages/instances/guest";
import { Button } from "~/ui/Button";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { State } from "~/ui/State";
import { binary } from "~/util/bytes";
import { type Column, type Ends, Parts } from "~/pages/parts/Parts";
import { UploadImage } from "./UploadImage";

const COLUMNS: readonly Column<Image>[] = [
  { name: "Type", of: ({ layout }) => IMAGE_TYPES[layout] },
  { name: "Size", of: ({ bytes }) => binary(bytes) },
  {
    name: "State",
    of: ({ complete }) =>
      complete ? <State state="Ready" /> : <State state="Upload incomplete" tone="warn" />,
  },
];

/** Lists the images that instances are created from. */
export default function ImagesPage() {
  return (
    <Parts
      title="Images"
      pageIcon={Disc3}
      text="Masters store images and distribute them to workers."
      add="Get an image"
      empty="An instance starts from an image. Get one from a registry, a URL or a file."
      list={useStreamed("images")}
      one={(id) => apiPath("images/{image}", id)}
      columns={COLUMNS}
      form={PullImage}
      removal={RemoveImage}
    />
  );
}

function RemoveImage(props: { item: Image; onClose(): void }) {
  const { item, onClose } = props;
  return (
    <RemoveDialog
      kind="images"
      item={item}
      title={`Delete image ${item.name}`}
      submit="Delete image"
      path={apiPath("images/{image}", item.id)}
      holdsData
      onClose={onClose}
    >
      <p>This deletes the image from all masters. Make sure that you can import it again.</p>
    </RemoveDialog>
  );
}

const EMPTY = { name: "", reference: "", login: "", checksum: "" };

const isUrl = (reference: string) => /^\s*https?:\/\//i.test(reference);

type ImageRequest = BodyOf<"images:pull" | "images:download", "POST">;

function toRequest(fields: typeof EMPTY): ImageRequest {
  if (isUrl(fields.reference)) {
    const checksum = fields.checksum.trim();
    return { name: fields.name.trim(), url: fields.reference.trim(), checksum };
  }
  const image = { name: fields.name.trim(), reference: fields.reference.trim() };
  return fields.login === "" ? image : { ...image, login: fields.login };
}

function send(body: ImageRequest, requestId: string) {
  return "reference" in body
    ? call(apiPath("images:pull"), { method: "POST", body, requestId })
    : call(apiPath("images:download"), { method: "POST", body, requestId });
}

/** Pulls or downloads an image and shows the operation's progress. */
function PullImage(props: Ends) {
  const { onDone } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const [fields, set] = useFields(EMPTY);
  const download = isUrl(fields.reference);
  const logins = (useList(apiPath("secrets")).items ?? [])
    .filter(({ user }) => user !== "")
    .map(({ id, name, user }) => ({ value: id, label: name, hint: user }));
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      onDone();
      show("operation", operation.id);
    },
    [store, show, onDone],
  );
  const action = useAction(send, done);
  const [uploading, setUploading] = useState(false);
  if (uploading) {
    return <UploadImage {...props} />;
  }
  return (
    <FormDialog
      title="Get an image"
      description="The cluster gets the image once, for all its workers."
      submit="Get image"
      aside={<Button onClick={() => setUploading(true)}>Upload a file…</Button>}
      action={action}
      fields={["name", "reference", "url", "checksum"]}
      onSubmit={() => void action.run(toRequest(fields))}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="web"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <TextField
        label="From"
        placeholder="docker.io/library/nginx:stable"
        hint="An image in a registry, or the URL of a disk, an ISO or a tar file."
        autoCapitalize="none"
        value={fields.reference}
        onChange={set("reference")}
        error={fieldError(action.problem, download ? "url" : "reference")}
      />
      {download ? (
        <TextField
          label="Checksum"
          placeholder="sha512:…"
          hint="From the publisher, as sha256:HEX or sha512:HEX."
          autoCapitalize="none"
          value={fields.checksum}
          onChange={set("checksum")}
          error={fieldError(action.problem, "checksum")}
        />
      ) : (
        <SelectField
          label="Login"
          hint="For a private registry: a secret with a registry user."
          value={fields.login}
          choices={[{ value: "", label: "None" }, ...logins]}
          onChange={set("login")}
        />
      )}
    </FormDialog>
  );
}
