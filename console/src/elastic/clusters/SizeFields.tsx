import { FieldRow } from "~/platform/ui/Field";
import { SelectField } from "~/platform/ui/SelectField";
import { useElasticFields } from "./useElasticForm";
import { measureOf, scaleByOf } from "./size";

const UNCOUNTED = "Its load balancer counts connections only.";

/** Fields for an elastic cluster's size bounds and scaling metric. */
export function SizeFields() {
  const { form, cloud } = useElasticFields();
  const { measure, capacity } = measureOf(form.values.scaleBy);
  const measures = [
    { value: "cpu", label: "CPU" },
    { value: "requests", label: "Requests", reason: cloud === "" ? undefined : UNCOUNTED },
    { value: "connections", label: "Connections" },
  ];
  return (
    <>
      <FieldRow>
        <SelectField
          label="Scaling metric"
          value={measure}
          choices={measures}
          onChange={(next) => form.set("scaleBy", scaleByOf(next, capacity))}
        />
        {measure === "cpu" ? (
          <form.Fixed name="scaleBy" value={measure} />
        ) : (
          <form.Text
            name="scaleBy"
            label="Capacity per instance"
            as={{ format: () => capacity, parse: (text) => scaleByOf(measure, text) }}
            inputMode="numeric"
            placeholder={measure === "requests" ? "100" : "500"}
            suffix={measure === "requests" ? "a second" : "at once"}
          />
        )}
      </FieldRow>
      <FieldRow>
        <form.Text name="minSize" label="Min" />
        <form.Text name="maxSize" label="Max" />
      </FieldRow>
    </>
  );
}
