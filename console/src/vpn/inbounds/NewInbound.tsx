import { call } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { hostPort } from "~/platform/ui/hostPort";
import { Notice } from "~/platform/ui/Notice";
import { byId } from "~/platform/forms/choices";
import { FormDialog } from "~/platform/forms/FormDialog";
import { HopFields } from "./HopFields";
import { freePort, nodeChoice, nodeReason } from "./inbound";
import { ProtocolField, ProtocolSettings, REALITY } from "./ProtocolFields";
import { SiteProblem, isSiteProblem } from "./SiteProblem";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";

export default function NewInbound(props: { id: string; onClose(): void }) {
  const nodes = useItems("nodes").items;
  const routes = useItems("routes").items;
  const inbounds = useItems("inbounds").items;
  const workers = nodes.filter((n) => n.roles.includes("worker"));
  const first =
    workers.find((n) => n.id === props.id) ?? workers.find((n) => nodeReason(n) === undefined);
  const form = useForm("CreateInboundRequest", {
    ...REALITY,
    node: first?.id,
    route: routes[0]?.id,
    blockTorrents: true,
  });
  const action = useCreate("inbounds", create, props.onClose);
  const { values } = form;
  const suggested = values.ownSite ? 443 : freePort(inbounds, values.node);
  const node = nodes.find((n) => n.id === values.node);
  const route = routes.find((r) => r.id === values.route);

  function send(body: BodyOf<"inbounds", "POST">, force = false) {
    void action.run({ body: { port: suggested, ...body }, force });
  }

  /** These settings mean something else for another protocol. */
  function clearProtocolSettings() {
    form.set("serverNames", []);
    form.set("path", "");
    form.set("ownSite", false);
  }

  return (
    <FormDialog
      scope="topology"
      title="New inbound"
      description="An entry point into the VPN on one worker."
      submit="Create inbound"
      form={form}
      action={action}
      reason={workers.length === 0 ? "There is no worker yet. Connect a server first." : undefined}
      onSubmit={send}
      shown={isSiteProblem(action.problem)}
      onClose={props.onClose}
    >
      <form.Text
        name="name"
        label="Name"
        hint="Users see it in their app."
        placeholder="Frankfurt"
      />
      <FieldRow>
        <form.Select name="node" label="Server" choices={nodes.map(nodeChoice)} />
        <form.Text name="port" label="Port" placeholder={String(suggested)} />
      </FieldRow>
      <ProtocolField onChange={clearProtocolSettings} />
      <ProtocolSettings {...values} />
      <HopFields entry={values.node} />
      <SiteProblem
        problem={action.problem}
        onForce={() => form.submit((body) => send(body, true))}
      />
      <form.Select
        name="route"
        label="Route"
        choices={[...byId(routes), { value: "", label: "None yet", hint: "No user is sent there" }]}
      />
      <form.Switch name="blockTorrents" label="Block torrents" />
      <Notice tone="info">
        {preview(values.name, node?.publicAddress, values.port || suggested, route?.name)}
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
