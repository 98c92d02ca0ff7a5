import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { FormDialog } from "./FormDialog";
import { RouteFields, type RouteValues } from "./RouteFields";
import { SplitFields, type SplitValues } from "./SplitFields";
import { useCreate } from "./useCreate";
import { useFields } from "./useFields";

export default function NewRoute(props: { onClose(): void }) {
  const [fields, set] = useFields<RouteValues & SplitValues>({
    name: "",
    algorithm: "leastLoaded",
    split: "default",
    splitList: "",
  });
  const action = useCreate("routes", sender("POST", apiPath("routes")), props.onClose);
  return (
    <FormDialog
      scope="topology"
      title="New route"
      description="A pool of inbounds: one line in the user's app. While empty it is not shown."
      submit="Create route"
      action={action}
      fields={["name", "algorithm", "splitList"]}
      onSubmit={() => void action.run({ ...fields, name: fields.name.trim() })}
      onClose={props.onClose}
    >
      <RouteFields
        values={fields}
        onName={set("name")}
        onAlgorithm={set("algorithm")}
        problem={action.problem}
      />

      <SplitFields
        of="route"
        values={fields}
        onMode={set("split")}
        onList={set("splitList")}
        problem={action.problem}
      />
    </FormDialog>
  );
}
