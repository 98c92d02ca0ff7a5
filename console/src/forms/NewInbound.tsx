import { useMemo, useState } from "react";
import { call } from "~/api/client";
import type { BodyOf } from "~/api/operations";
import { apiPath } from "~/api/paths";
import { useItems } from "~/live/hooks";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Notice } from "~/ui/Notice";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { HOP_FIELDS, HopFields, hopChanges, hopFields } from "./HopFields";
import { MasqueradeServer, serverFields, serverSettings } from "./MasqueradeServer";
import { PORT_ERROR, freePort, nodeReason, parsePort } from "./inbound";
import { WayFields } from "./WayFields";
import { DEFAULT_WAY, WAY_CHOICES, wayOf, WAY_FIELDS, wayChanges, wayValues } from "./way";
import { fieldError } from "./useAction";
import { SiteProblem, isSiteProblem } from "./SiteProblem";
import { useCreate } from "./useCreate";
import { useFields } from "./useFields";
import { hostPort } from "~/ui/hostPort";

const NO_ROUTE = "-";

export default function NewInbound(props: { id: string; onClose(): void }) {
  const nodes = useItems("nodes").items;
  const routes = useItems("routes").items;
  const inbounds = useItems("inbounds").items;
  const workers = nodes.filter((n) => n.roles.includes("worker"));
  const first =
    workers.find((n) => n.id === props.id) ?? workers.find((n) => nodeReason(n) === undefined);
  const [fields, set] = useFields({
    name: "",
    node: first?.id ?? "",
    port: "",
    masquerade: "",
    route: routes[0]?.id ?? NO_ROUTE,
    blockTorrents: true,
  });
  const [server, setServer] = useState(() => serverFields());
  const [wayLabel, setWayLabel] = useState(DEFAULT_WAY);
  const [details, setDetails] = useState(() => wayValues());
  const way = wayOf(wayLabel);
  const reality = way.security === "reality";
  const [hops, setHops] = useState(() => hopFields());
  const [portError, setPortError] = useState<string>();
  const action = useCreate("inbounds", create, props.onClose);
  const free = useMemo(() => freePort(inbounds, fields.node), [inbounds, fields.node]);
  const suggested = server.servedBy === "own" ? 443 : free;

  function submit(force = false) {
    const port = fields.port === "" ? suggested : parsePort(fields.port);
    setPortError(port === undefined ? PORT_ERROR : undefined);
    if (port !== undefined) {
      const { node, blockTorrents } = fields;
      const name = fields.name.trim();
      const masquerade = reality ? fields.masquerade.trim() : "";
      const route = fields.route === NO_ROUTE ? undefined : fields.route;
      const served = server.servedBy === "internet" ? {} : serverSettings(server);
      const body = {
        name,
        node,
        port,
        masquerade,
        route,
        blockTorrents,
        ...served,
        ...way,
        ...hopChanges(hopFields(), hops),
        ...wayChanges(wayValues(), details),
      };
      void action.run({ body, force });
    }
  }

  const node = nodes.find((n) => n.id === fields.node);
  const route = routes.find((r) => r.id === fields.route);
  return (
    <FormDialog
      scope="topology"
      title="New inbound"
      description="An entry point into the VPN on one worker."
      submit="Create inbound"
      action={action}
      fields={[
        ...HOP_FIELDS,
        ...WAY_FIELDS,
        "name",
        "node",
        "port",
        "masquerade",
        "localPort",
        "route",
      ]}
      reason={workers.length === 0 ? "There is no worker yet. Connect a server first." : undefined}
      onSubmit={() => submit()}
      shown={isSiteProblem(action.problem)}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        hint="Users see it in their app."
        placeholder="Frankfurt"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <FieldRow>
        <SelectField
          label="Server"
          value={fields.node}
          choices={nodes.map((n) => ({
            value: n.id,
            label: n.name,
            hint: n.zone,
            reason: nodeReason(n),
          }))}
          onChange={set("node")}
          error={fieldError(action.problem, "node")}
        />
        <TextField
          label="Port"
          inputMode="numeric"
          placeholder={String(suggested)}
          value={fields.port}
          onChange={set("port")}
          error={portError ?? fieldError(action.problem, "port")}
        />
      </FieldRow>
      <SelectField
        label="Way in"
        value={wayLabel}
        choices={WAY_CHOICES}
        onChange={(label) => {
          setWayLabel(label);
          setDetails(wayValues());
          setServer(serverFields());
        }}
      />
      {reality ? (
        <>
          <TextField
            label="Masquerade site"
            hint="To a stranger the server looks like this site. It must speak TLS 1.3, and be near."
            placeholder="www.example.org"
            value={fields.masquerade}
            onChange={set("masquerade")}
            error={fieldError(action.problem, "masquerade")}
          />
          <MasqueradeServer value={server} problem={action.problem} onChange={setServer} />
        </>
      ) : null}
      <WayFields way={way} value={details} problem={action.problem} onChange={setDetails} />
      <HopFields entry={fields.node} value={hops} problem={action.problem} onChange={setHops} />
      <SiteProblem problem={action.problem} onForce={() => submit(true)} />
      <SelectField
        label="Route"
        value={fields.route}
        choices={[
          ...routes.map((r) => ({ value: r.id, label: r.name })),
          { value: NO_ROUTE, label: "None yet", hint: "No user is sent there" },
        ]}
        onChange={set("route")}
        error={fieldError(action.problem, "route")}
      />
      <Switch
        label="Block torrents"
        checked={fields.blockTorrents}
        onChange={set("blockTorrents")}
      />
      <Notice tone="info">
        {preview(fields.name, node?.publicAddress, fields.port || suggested, route?.name)}
      </Notice>
    </FormDialog>
  );
}

/** `force` takes the masquerade site although it does not look good from the master. */
function create(input: { body: BodyOf<"inbounds", "POST">; force: boolean }, requestId: string) {
  const query = { force: input.force || undefined };
  return call(apiPath("inbounds"), { method: "POST", query, body: input.body, requestId });
}

/** Describes the new inbound's address and its effect on users. */
function preview(
  name: string,
  address: string | undefined,
  port: string | number,
  route: string | undefined,
): string {
  const place = `${name.trim() || "The inbound"} opens on ${hostPort(address ?? "the server", port)}`;
  return route === undefined
    ? `${place}. It gets no users until you add it to a route.`
    : `${place}. Users of route ${route} may be sent there at once; nobody is disconnected.`;
}
