import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Inbound } from "~/api/types/vpn";
import { useItems } from "~/live/hooks";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Notice } from "~/ui/Notice";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { HOP_FIELDS, HopFields, hopChanges, hopFields } from "./HopFields";
import { MasqueradeServer, serverFields, serverSettings } from "./MasqueradeServer";
import { PORT_ERROR, parsePort } from "./inbound";
import { SiteProblem, isSiteProblem } from "./SiteProblem";
import { SplitFields } from "./SplitFields";
import { WayFields } from "./WayFields";
import { WAY_FIELDS, wayChanges, wayValues } from "./way";
import { fieldError } from "./useAction";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

const NO_ROUTE = "-";

export default function EditInbound(props: { item: Inbound; onClose(): void }) {
  const { item } = props;
  const [before] = useState(() => ({
    name: item.name,
    port: String(item.port),
    masquerade: item.masquerade,
    split: item.split,
    splitList: item.splitList,
    route: item.route || NO_ROUTE,
    blockTorrents: item.blockTorrents,
    allowedNetworks: item.allowedNetworks.join(", "),
  }));
  const routes = useItems("routes").items;
  const [fields, set] = useFields(before);
  const [server, setServer] = useState(() => serverFields(item));
  const [detailsBefore] = useState(() => wayValues(item));
  const [details, setDetails] = useState(detailsBefore);
  const [hopsBefore] = useState(() => hopFields(item));
  const [hops, setHops] = useState(hopsBefore);
  const [portError, setPortError] = useState<string>();
  const edit = useEdit("inbounds", item, apiPath("inbounds/{inbound}", item.id), props.onClose);
  const { problem } = edit.action;
  const networks = fields.allowedNetworks.split(/[\s,]+/).filter(Boolean);
  const reconnects = fields.port !== before.port || fields.masquerade !== before.masquerade;

  function submit(query?: { force: true }) {
    const port = parsePort(fields.port);
    setPortError(port === undefined ? PORT_ERROR : undefined);
    if (port !== undefined) {
      const { port: changedPort, route, allowedNetworks, ...rest } = changed(before, fields);
      const remote = server.servedBy === "internet" && serverFields(item).servedBy === "internet";
      edit.save(
        {
          ...rest,
          ...hopChanges(hopsBefore, hops),
          ...wayChanges(detailsBefore, details),
          ...(remote ? {} : serverSettings(server)),
          ...(allowedNetworks === undefined ? {} : { allowedNetworks: networks }),
          ...(changedPort === undefined ? {} : { port }),
          ...(route === undefined ? {} : { route: route === NO_ROUTE ? "" : route }),
        },
        query,
      );
    }
  }

  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      description={`${item.way} on ${item.nodeName}`}
      submit="Save"
      action={edit.action}
      fields={[
        ...HOP_FIELDS,
        ...WAY_FIELDS,
        "name",
        "port",
        "masquerade",
        "localPort",
        "splitList",
        "route",
        "allowedNetworks",
      ]}
      onSubmit={() => submit()}
      shown={isSiteProblem(problem)}
      onOverwrite={edit.overwrite}
      onClose={props.onClose}
    >
      <FieldRow>
        <TextField
          label="Name"
          value={fields.name}
          onChange={set("name")}
          error={fieldError(problem, "name")}
        />
        <TextField
          label="Port"
          inputMode="numeric"
          value={fields.port}
          onChange={set("port")}
          error={portError ?? fieldError(problem, "port")}
        />
      </FieldRow>
      {item.security === "reality" ? (
        <>
          <TextField
            label="Masquerade site"
            value={fields.masquerade}
            onChange={set("masquerade")}
            error={fieldError(problem, "masquerade")}
          />
          <MasqueradeServer value={server} problem={problem} onChange={setServer} />
        </>
      ) : null}
      <WayFields way={item} value={details} problem={problem} onChange={setDetails} />
      <HopFields entry={item.node} value={hops} problem={problem} onChange={setHops} />
      <SiteProblem problem={problem} onForce={() => submit({ force: true })} />
      <SelectField
        label="Route"
        value={fields.route}
        choices={[
          ...routes.map((r) => ({ value: r.id, label: r.name })),
          { value: NO_ROUTE, label: "None", hint: "No user is sent there" },
        ]}
        onChange={set("route")}
        error={fieldError(problem, "route")}
      />
      <SplitFields
        of="inbound"
        values={fields}
        onMode={set("split")}
        onList={set("splitList")}
        problem={problem}
      />
      <Switch
        label="Block torrents"
        checked={fields.blockTorrents}
        onChange={set("blockTorrents")}
      />
      <TextField
        label="Allowed private networks"
        hint="Address ranges such as 10.20.0.0/16, separated by commas. Empty blocks all."
        value={fields.allowedNetworks}
        onChange={set("allowedNetworks")}
        error={fieldError(problem, "allowedNetworks")}
      />
      {networks.length > 0 ? (
        <Notice tone="warn">
          Every user of this inbound can reach these networks on all ports, from behind your
          firewall.
        </Notice>
      ) : null}
      {reconnects ? (
        <Notice tone="warn">
          A new port or site changes the link: {item.online.toLocaleString("en")} connected users
          lose this server until their app has fetched the subscription again.
        </Notice>
      ) : null}
    </FormDialog>
  );
}
