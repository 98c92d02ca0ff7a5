import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Route } from "~/api/types/vpn";
import { FormDialog } from "./FormDialog";
import { RouteFields } from "./RouteFields";
import { SplitFields } from "./SplitFields";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

export default function EditRoute(props: { item: Route; onClose(): void }) {
  const { item } = props;
  const [before] = useState(() => ({
    name: item.name,
    algorithm: item.algorithm,
    split: item.split,
    splitList: item.splitList,
  }));
  const [fields, set] = useFields(before);
  const edit = useEdit("routes", item, apiPath("routes/{route}", item.id), props.onClose);
  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      submit="Save"
      action={edit.action}
      fields={["name", "algorithm", "splitList"]}
      onSubmit={() => edit.save(changed(before, fields))}
      onOverwrite={edit.overwrite}
      onClose={props.onClose}
    >
      <RouteFields
        values={fields}
        onName={set("name")}
        onAlgorithm={set("algorithm")}
        problem={edit.action.problem}
      />

      <SplitFields
        of="route"
        values={fields}
        onMode={set("split")}
        onList={set("splitList")}
        problem={edit.action.problem}
      />
    </FormDialog>
  );
}
