import { Disc3 } from "lucide-react";
import { useState } from "react";
import { call } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Image } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { RegistryLogin } from "./RegistryLogin";
import { RemoveDialog } from "~/platform/forms/RemoveDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { type Closes, removeAction } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useStreamed } from "~/platform/live/useList";
import { IMAGE_TYPES } from "~/guests/instances/guest";
import { Button } from "~/platform/ui/Button";
import { State } from "~/platform/ui/State";
import { binary } from "~/platform/util/bytes";
import { UploadImage } from "./UploadImage";

/** The images that instances are created from. */
export const { List, Item } = kindPages<Image>({
  noun: "Image",
  title: "Images",
  text: "Masters store images and distribute them to workers.",
  icon: Disc3,
  empty: "An instance starts from an image. Get one from a registry, a URL or a file.",
  path: `${SELF}/images`,
  scope: "guests",
  useList: () => useStreamed("images"),
  columns: [
    { name: "Type", of: ({ layout }) => IMAGE_TYPES[layout] },
    { name: "Size", of: ({ bytes }) => binary(bytes) },
    {
      name: "State",
      of: ({ complete }) =>
        complete ? <State state="Ready" /> : <State state="Upload incomplete" tone="warn" />,
    },
  ],
  facts: [
    { name: "Pulled from", of: ({ reference }) => reference || "No registry" },
    { name: "SHA-256", of: ({ digest }) => <code>{digest}</code> },
  ],
  create: { label: "Get an image", form: PullImage },
  actions: [removeAction(RemoveImage)],
});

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

function send(body: BodyOf<"images:pull" | "images:download", "POST">, requestId: string) {
  return "reference" in body
    ? call(apiPath("images:pull"), { method: "POST", body, requestId })
    : call(apiPath("images:download"), { method: "POST", body, requestId });
}

/** Pulls or downloads an image and shows the operation's progress. */
function PullImage(props: Closes) {
  const form = useForm("PullImageRequest", {}, { checksum: "" });
  const action = useOperation(send, props.onClose);
  const { name, reference, checksum } = form.values;
  const download = /^https?:\/\//i.test(reference);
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
      form={form}
      action={action}
      onSubmit={(pull) => action.run(download ? { name, url: reference, checksum } : pull)}
      onClose={props.onClose}
    >
      <form.Text name="name" label="Name" placeholder="web" />
      <form.Text
        name="reference"
        alias="url"
        label="From"
        placeholder="docker.io/library/nginx:stable"
        hint="An image in a registry, or the URL of a disk, an ISO or a tar file."
        autoCapitalize="none"
      />
      {download ? (
        <form.Text
          name="checksum"
          label="Checksum"
          placeholder="sha512:…"
          hint="From the publisher, as sha256:HEX or sha512:HEX."
          autoCapitalize="none"
        />
      ) : (
        <RegistryLogin />
      )}
    </FormDialog>
  );
}
