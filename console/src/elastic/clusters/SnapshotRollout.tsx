import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { useItem, useItems, useLive } from "~/platform/live/hooks";
import { StageList } from "~/cluster/operations/StageList";
import { hasEnded } from "~/platform/operations/words";
import { Notice } from "~/platform/ui/Notice";
import { byId } from "~/platform/forms/choices";
import { FormDialog } from "~/platform/forms/FormDialog";
import RolloutCluster from "./RolloutCluster";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

/** Makes an image of one of a cluster's instances, then offers to roll that image out. */
export default function SnapshotRollout(props: { item: Cluster; onClose(): void }) {
  const { item, onClose } = props;
  const { instances = [], cloud = "" } = item.elastic ?? {};
  const sources = instances.filter(({ state, leaving }) => state === "Running" && !leaving);
  const images = useItems("images").items;
  const form = useForm(
    "CreateSnapshotRequest",
    { name: imageName(item.name) },
    { instance: sources[0]?.id ?? "" },
  );
  const [started, setStarted] = useState<{ operation: string; name: string }>();
  const { store } = useLive();
  const action = useAction(
    sender("POST", apiPath("instances/{instance}/snapshots", form.values.instance)),
    (operation, { name }) => {
      store.put("operations", operation);
      setStarted({ operation: operation.id, name });
    },
  );
  const operation = useItem("operations", started?.operation);
  const made = operation?.status.state === "Succeeded" ? started?.name : undefined;
  const queries = useQueryClient();
  useEffect(() => {
    if (made !== undefined) {
      void queries.invalidateQueries({ queryKey: ["offer", cloud] });
    }
  }, [made, cloud, queries]);

  const image = cloud === "" ? images.find(({ name }) => name === made)?.id : made;
  if (image !== undefined) {
    return <RolloutCluster item={item} image={image} onClose={onClose} />;
  }
  const running = operation !== undefined && !hasEnded(operation);
  return (
    <FormDialog
      title={`Update ${item.name} from a snapshot`}
      description="First the instance's disk is copied into an image, which pauses it. Then you choose how to roll the image out."
      submit="Take snapshot"
      action={{ ...action, busy: action.busy || running }}
      form={form}
      reason={form.values.instance === "" ? "No instance is running." : undefined}

      onClose={onClose}
    >
      <form.Select name="instance" label="Instance" choices={byId(sources)} />
      <form.Text name="name" label="Name of the image" />
      {running ? <StageList stages={operation.status.stages} /> : null}
      {operation?.status.state === "Failed" ? (
        <Notice tone="bad" live>
          {operation.status.result}
        </Notice>
      ) : null}
    </FormDialog>
  );
}

/** "shop-20260504-120005", so that a second snapshot needs no new name. */
function imageName(cluster: string): string {
  const time = new Date().toISOString().slice(0, 19).replaceAll(/[-:]/g, "").replace("T", "-");
  return `${cluster}-${time}`;
}
