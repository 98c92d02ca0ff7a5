import { useState } from "react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { ConnectionSearch } from "~/api/schema";
import type { Inbound } from "~/api/types/vpn";
import { FieldRow, TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { SelectField } from "~/ui/SelectField";
import { Head, TableFrame } from "~/ui/Table";
import { span } from "~/util/time";
import { FormDialog } from "./FormDialog";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

const WITHIN = [60, 600, 3600, 86_400].map((s) => ({ value: String(s), label: span(s) }));

/** Asks the connection logs who reached an address through an inbound's exit. */
export default function SearchConnections(props: { item: Inbound; onClose(): void }) {
  const { item } = props;
  const [fields, set] = useFields({ to: "", at: "", within: "600" });
  const [found, setFound] = useState<ConnectionSearch>();
  const action = useAction(
    ({ to, at, within }: typeof fields) => {
      setFound(undefined);
      const query = {
        to: to.trim(),
        at: at ? `${at}:00Z` : undefined,
        withinSeconds: Number(within),
      };
      return call(apiPath("nodes/{node}/connections", item.hops.at(-1) ?? item.node), { query });
    },
    (answer) => setFound(answer),
  );
  return (
    <FormDialog
      title="Who reached this address?"
      description={`Searches the logs of all inbounds that use ${item.hopNames.at(-1) ?? item.nodeName}.`}
      submit="Search"
      action={action}
      fields={["to", "at"]}
      onSubmit={() => void action.run(fields)}
      onClose={props.onClose}
    >
      <TextField
        label="Destination"
        placeholder="203.0.113.9:22"
        value={fields.to}
        onChange={set("to")}
        error={fieldError(action.problem, "to")}
      />
      <FieldRow>
        <TextField
          label="Time (UTC)"
          hint="Empty means now."
          type="datetime-local"
          value={fields.at}
          onChange={set("at")}
          error={fieldError(action.problem, "at")}
        />
        <SelectField
          label="Give or take"
          value={fields.within}
          choices={WITHIN}
          onChange={set("within")}
        />
      </FieldRow>
      {found === undefined ? null : <Found items={found.items} />}
      {found?.gaps.map((gap) => (
        <Notice key={gap} tone="warn">
          {gap}
        </Notice>
      ))}
    </FormDialog>
  );
}

function Found({ items }: Pick<ConnectionSearch, "items">) {
  if (items.length === 0) {
    return <Notice tone="info">No such connection is logged.</Notice>;
  }
  return (
    <TableFrame label="Connections">
      <Head columns={["User", "Destination", "First (UTC)"]} />
      <tbody>
        {items.map((each) => (
          <tr key={[each.userName, each.inboundName, each.destination].join()}>
            <td>{each.userName}</td>
            <td data-label="Destination">{each.destination}</td>
            <td data-label="First">{each.firstAt.slice(0, 19).replace("T", " ")}</td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}
