import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { ConnectionSearch } from "~/platform/api/schema";
import type { Inbound } from "~/platform/api/types/vpn";
import { FieldRow } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame } from "~/platform/ui/Table";
import { span } from "~/platform/util/time";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useLocalForm } from "~/platform/forms/useForm";

const WITHIN = [60, 600, 3600, 86_400].map((value) => ({ value, label: span(value) }));

/** Asks the connection logs who reached an address through an inbound's exit. */
export default function SearchConnections({ item, onClose }: { item: Inbound; onClose(): void }) {
  const form = useLocalForm({ to: "", at: "", withinSeconds: 600 });
  const [found, setFound] = useState<ConnectionSearch>();
  const action = useAction<object, ConnectionSearch>(() => {
    setFound(undefined);
    const { at } = form.values;
    const query = { ...form.values, at: at ? `${at}:00Z` : undefined };
    return call(apiPath("nodes/{node}/connections", item.hops.at(-1) ?? item.node), { query });
  }, setFound);
  return (
    <FormDialog
      title="Who reached this address?"
      description={`Searches the logs of all inbounds that use ${item.hopNames.at(-1) ?? item.nodeName}.`}
      submit="Search"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="to" label="Destination" placeholder="203.0.113.9:22" />
      <FieldRow>
        <form.Text name="at" label="Time (UTC)" hint="Empty means now." type="datetime-local" />
        <form.Select name="withinSeconds" label="Give or take" choices={WITHIN} />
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
