import { useCallback } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useItems, useLive } from "~/live/hooks";
import { useList } from "~/live/useList";
import { FieldRow, TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import { AccessFields } from "./AccessFields";
import { BastionFields, noBastion } from "./BastionFields";
import { DnsNameFields, orderCertificate } from "./DnsNameFields";
import { LifecycleFields, NO_LIFECYCLE, lifecycleBody } from "./LifecycleFields";
import { ListenerFields, TlsPortField } from "./ListenerFields";
import { FormDialog } from "./FormDialog";
import { ImageAndFlavor, missing } from "./ImageAndFlavor";
import { DEFAULT_PRIVILEGES, PrivilegeFields, privilegesOf } from "./PrivilegeFields";
import { SecretFields, type SecretUse, secretsPatch } from "./SecretFields";
import { SizeFields } from "./SizeFields";
import { StartFields, startOf } from "./StartFields";
import { dnsNameOf } from "./dnsName";
import { sizeOf } from "./size";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

/** The fields under "More". */
const RARE = new Set([
  "tlsPort",
  "scaleOutThreshold",
  "scaleInThreshold",
  "backendNetwork",
  "keypair",
  "createBastion",
  "bastionImage",
  "environment",
  "userData",
  "secrets",
  "maxProcesses",
  ...Object.keys(NO_LIFECYCLE),
]);

const FIRST = {
  name: "",
  cloud: "",
  backendNetwork: "",
  keypair: "",
  createBastion: false,
  bastionImage: "",
  minSize: "2",
  maxSize: "6",
  measure: "cpu",
  capacity: "",
  port: "80",
  instancePort: "",
  healthPath: "",
  dnsName: "",
  certificate: false,
  tlsPort: "",
  environment: "",
  userData: "",
  secrets: [] as readonly SecretUse[],
  ...DEFAULT_PRIVILEGES,
  ...NO_LIFECYCLE,
  scaleOutThreshold: "70",
  scaleInThreshold: "20",
};

/** Creates an elastic cluster on workers or in a cloud. */
export default function NewElastic(props: { onClose(): void }) {
  const images = useItems("images").items;
  const flavors = useItems("flavors").items;
  const ready = images.find((image) => image.complete);
  const clouds = useList(apiPath("clouds")).items ?? [];
  const { store } = useLive();
  const { show } = useDialog();
  const [fields, set] = useFields({
    ...FIRST,
    image: ready?.id ?? "",
    flavor: flavors[0]?.id ?? "",
  });
  const { cloud, dnsName } = fields;
  const certificate = fields.certificate && dnsNameOf(dnsName).includes(".");
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      show("operation", operation.id);
      if (certificate) {
        void orderCertificate(operation.parameters["cluster"] ?? "", dnsNameOf(dnsName));
      }
    },
    [store, show, certificate, dnsName],
  );
  const action = useAction(sender("POST", apiPath("/v1/clusters")), done);
  const { problem } = action;
  const bastionReason = noBastion(
    fields,
    clouds.find(({ id }) => id === cloud),
  );

  /** Switches the cloud and resets the fields whose choices depend on it. */
  function choose(next: string) {
    set("cloud")(next);
    set("image")(next === "" ? (ready?.id ?? "") : "");
    set("flavor")(next === "" ? (flavors[0]?.id ?? "") : "");
    set("measure")("cpu");
    for (const name of ["backendNetwork", "keypair", "bastionImage"] as const) {
      set(name)("");
    }
  }

  const threshold = (name: "scaleOutThreshold" | "scaleInThreshold", label: string) => (
    <TextField
      label={label}
      inputMode="numeric"
      suffix="% busy"
      value={fields[name]}
      onChange={set(name)}
      error={fieldError(problem, name)}
    />
  );
  return (
    <FormDialog
      title="New elastic cluster"
      description={describe(cloud)}
      submit="Create cluster"
      action={action}
      fields={[...Object.keys(fields), "scaleBy"]}
      reason={cloud === "" ? missing(ready !== undefined, flavors.length > 0) : undefined}
      onSubmit={() =>
        void action.run(
          bodyOf({ ...fields, createBastion: fields.createBastion && bastionReason === undefined }),
        )
      }
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="web"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(problem, "name")}
      />
      {clouds.length === 0 ? null : (
        <SelectField
          label="Runs"
          value={cloud}
          choices={[
            { value: "", label: "On your workers" },
            ...clouds.map(({ id, name }) => ({ value: id, label: `In ${name}` })),
          ]}
          onChange={choose}
          error={fieldError(problem, "cloud")}
        />
      )}
      <ImageAndFlavor fields={fields} set={set} problem={problem} cloud={cloud} />
      <SizeFields fields={fields} set={set} problem={problem} cloud={cloud} />
      <ListenerFields fields={fields} set={set} problem={problem} cloud={cloud} />
      <DnsNameFields
        fields={fields}
        onName={set("dnsName")}
        onCertificate={set("certificate")}
        problem={problem}
      />
      <More label="More" wrong={RARE.has(problem?.field ?? "")}>
        <AccessFields fields={fields} set={set} problem={problem} cloud={cloud} />
        <BastionFields
          requested={fields.createBastion}
          onToggle={set("createBastion")}
          image={fields.bastionImage}
          onImage={set("bastionImage")}
          problem={problem}
          cloud={cloud}
          reason={bastionReason}
        />
        <TlsPortField fields={fields} set={set} problem={problem} cloud={cloud} />
        <StartFields fields={fields} set={set} problem={problem} cloud={cloud} />
        {cloud === "" ? <PrivilegeFields fields={fields} set={set} problem={problem} /> : null}
        <LifecycleFields fields={fields} set={set} problem={problem} cloud={cloud} />
        {cloud === "" ? (
          <SecretFields uses={fields.secrets} onChange={set("secrets")} problem={problem} />
        ) : null}
        <FieldRow>
          {threshold("scaleOutThreshold", "Scale out above")}
          {threshold("scaleInThreshold", "Scale in below")}
        </FieldRow>
      </More>
    </FormDialog>
  );
}

function describe(cloud: string): string {
  if (cloud === "") {
    return "Instances on your workers, behind a load balancer, that scale with load.";
  }
  return "Servers behind the cloud's load balancer that scale with load.";
}

function bodyOf(fields: typeof FIRST & { image: string; flavor: string }) {
  const { name, cloud, image, flavor, backendNetwork, keypair, healthPath } = fields;
  return {
    name: name.trim(),
    ...(cloud === "" ? privilegesOf(fields) : { cloud }),
    image,
    flavor,
    backendNetwork,
    keypair,
    ...(fields.createBastion ? { createBastion: true, bastionImage: fields.bastionImage } : {}),
    ...sizeOf(fields),
    ...startOf(fields, cloud),
    ...lifecycleBody(fields, NO_LIFECYCLE, cloud),
    ...(cloud === "" ? secretsPatch(fields.secrets) : {}),
    healthPath,
    dnsName: dnsNameOf(fields.dnsName),
    ...(fields.tlsPort === "" ? {} : { tlsPort: Number(fields.tlsPort) }),
    port: Number(fields.port),
    instancePort: Number(fields.instancePort),
    scaleOutThreshold: Number(fields.scaleOutThreshold) / 100,
    scaleInThreshold: Number(fields.scaleInThreshold) / 100,
  };
}
