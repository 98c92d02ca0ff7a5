import { Network as NetworkIcon } from "lucide-react";
import { apiPath } from "~/api/paths";
import type { Network } from "~/api/types/instance";
import { useList } from "~/live/useList";
import { TextField } from "~/ui/Field";
import { plural } from "~/util/words";
import { NewPart } from "~/pages/parts/NewPart";
import { type Column, type Ends, Parts } from "~/pages/parts/Parts";
import styles from "~/pages/parts/Parts.module.css";

const COLUMNS: readonly Column<Network>[] = [
  { name: "Range", of: ({ range }) => <code>{range}</code> },
  { name: "Instances", of: ({ instances }) => <Members instances={instances} /> },
];

/** Private networks of instances. */
export default function NetworksPage() {
  return (
    <Parts
      title="Networks"
      pageIcon={NetworkIcon}
      text="Private networks that connect instances across workers."
      add="New network"
      empty="Without one, instances reach each other by published ports only."
      list={useList(apiPath("networks"))}
      one={(id) => apiPath("networks/{network}", id)}
      columns={COLUMNS}
      form={NewNetwork}
    />
  );
}

function NewNetwork(props: Ends) {
  return (
    <NewPart
      {...props}
      title="New network"
      submit="Create network"
      placeholder="back"
      path={apiPath("networks")}
      field="range"
    >
      {(value) => (
        <TextField
          {...value}
          label="Address range"
          hint="Leave empty to pick an unused range."
          placeholder="10.200.0.0/16"
          optional
        />
      )}
    </NewPart>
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
