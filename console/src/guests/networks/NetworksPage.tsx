import { Network as NetworkIcon } from "lucide-react";
import { sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Network } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { usePost } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";
import { type Closes, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { plural } from "~/platform/util/words";
import styles from "./Networks.module.css";

/** Private networks of instances. */
export const { List, Item } = kindPages<Network>({
  noun: "Network",
  title: "Networks",
  text: "Private networks that connect instances across workers.",
  icon: NetworkIcon,
  empty: "Without one, instances reach each other by published ports only.",
  path: `${SELF}/networks`,
  scope: "guests",
  useList: () => useList(apiPath("networks")),
  columns: [
    { name: "Range", of: ({ range }) => <code>{range}</code> },
    { name: "Instances", of: ({ instances }) => <Members instances={instances} /> },
  ],
  create: { label: "New network", form: NewNetwork },
  actions: [removeConfirmed((id) => apiPath("networks/{network}", id))],
});

function NewNetwork({ onClose }: Closes) {
  const form = useForm("CreateNetworkRequest");
  const action = usePost(sender("POST", apiPath("networks")), onClose);
  return (
    <FormDialog
      title="New network"
      submit="Create network"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="back" />
      <form.Text name="range" label="Address range" placeholder="10.200.0.0/16" optional help />
    </FormDialog>
  );
}

function Members(props: Pick<Network, "instances">) {
  const { instances } = props;
  return instances.length === 0 ? (
    "None"
  ) : (
    <details>
      <summary className={styles["count"]}>{plural(instances.length, "instance")}</summary>
      <dl className={styles["members"]}>
        {instances.map(({ id, name, address }) => (
          <div key={id}>
            <dt>{name}</dt>
            <dd>{address}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
