import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import { useList } from "~/platform/live/useList";
import { MountFields } from "~/guests/volumes/VolumeFields";
import { FieldRow } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { AccessFields } from "~/guests/instances/AccessFields";
import { BastionFields } from "./BastionFields";
import { COMMAND, PERCENT, PORT, zeroAsEmpty } from "~/platform/forms/codecs";
import { DnsNameFields, orderCertificate } from "~/elastic/domains/DnsNameFields";
import { FormDialog } from "~/platform/forms/FormDialog";
import { HostPortsField } from "./HostPortsField";
import { ImageAndFlavor } from "./ImageAndFlavor";
import { LifecycleFields } from "./LifecycleFields";
import { PrivilegeFields } from "~/guests/instances/PrivilegeFields";
import { SecretFields } from "~/guests/secrets/SecretFields";
import { SizeFields } from "./SizeFields";
import { StartFields } from "~/guests/instances/StartFields";
import { useEnclosingForm, useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";

/** Beyond the API's defaults, these suit a small website. */
const SUGGESTED = { minSize: 2, maxSize: 6, port: 80 };

const SHAPES = [
  { value: "site", label: "Scaling service", hint: "Instances behind a load balancer." },
  {
    value: "stateful",
    label: "Service with data",
    hint: "One instance with volumes, updated in place.",
  },
  { value: "worker", label: "Background worker", hint: "Instances without a load balancer." },
];

/** Creates a service, a job, or an elastic cluster on workers or in a cloud. */
export default function NewElastic(props: { noun?: "service" | "job"; onClose(): void }) {
  const { noun, onClose } = props;
  const image = useItems("images").items.find(({ complete }) => complete)?.id ?? "";
  const flavor = useItems("flavors").items[0]?.id ?? "";
  const clouds = useList(apiPath("clouds")).items ?? [];
  const form = useForm(
    "CreateClusterRequest",
    { ...SUGGESTED, image, flavor },
    { certificate: false, shape: noun === "job" ? "job" : "site" },
  );
  const { cloud, dnsName, certificate } = form.values;
  const onWorkers = cloud === "";
  const shape = onWorkers ? form.values.shape : "site";
  const listens = shape === "site" || shape === "stateful";
  const action = useOperation(sender("POST", apiPath("/v1/clusters")), (operation) => {
    if (listens && certificate && dnsName.includes(".")) {
      void orderCertificate(operation, dnsName);
    }
  });

  /** Resets the fields whose choices depend on the cloud. */
  function moveTo(next: string) {
    form.set("image", next === "" ? image : "");
    form.set("flavor", next === "" ? flavor : "");
    form.set("scaleBy", "cpu");
    for (const name of ["backendNetwork", "keypair", "bastionImage"] as const) {
      form.set(name, "");
    }
  }

  return (
    <FormDialog
      title={`New ${noun ?? "elastic cluster"}`}
      description={
        noun === "job"
          ? "A command that runs on request or on a schedule."
          : onWorkers
            ? "An application on your workers, with health checks and safe updates."
            : "Servers behind the cloud's load balancer that scale with load."
      }
      submit={`Create ${noun ?? "cluster"}`}
      form={form}
      action={action}

      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="web" />
      {clouds.length === 0 || noun ? null : (
        <form.Select
          name="cloud"
          label="Runs"
          none="On your workers"
          choices={clouds.map(({ id, name }) => ({ value: id, label: `In ${name}` }))}
          onChange={moveTo}
        />
      )}
      {noun === "service" ? <form.Select name="shape" label="Workload" choices={SHAPES} /> : null}
      <ImageAndFlavor />
      {shape === "site" || shape === "worker" ? <SizeFields /> : <MountFields vm={false} shared />}
      {listens ? (
        <ListenerFields onWorkers={onWorkers} optional={shape === "stateful"} />
      ) : (
        <form.Text name="command" label="Command" as={COMMAND} optional />
      )}
      {shape === "stateful" ? <HostPortsField /> : null}
      {shape === "job" ? (
        <form.Text name="cron" label="Schedule" optional help placeholder="30 2 * * *" />
      ) : null}
      {shape === "job" || shape === "stateful" ? (
        <form.Fixed key={shape} name={shape} value={true} />
      ) : null}
      <More label="More">
        <AccessFields cloud={cloud} />
        {shape === "job" ? null : <BastionFields />}
        {onWorkers && listens ? (
          <form.Text name="tlsPort" label="TLS port" placeholder="443" />
        ) : null}
        <StartFields container={onWorkers} />
        {onWorkers ? <PrivilegeFields /> : null}
        <LifecycleFields />
        {onWorkers ? <SecretFields /> : null}
        {shape === "site" || shape === "worker" ? <Thresholds /> : null}
      </More>
    </FormDialog>
  );
}

function Thresholds() {
  const form = useEnclosingForm<"CreateClusterRequest">();
  const out = form.values.scaleOutThreshold ?? 1;
  return (
    <FieldRow>
      <form.Text
        name="scaleOutThreshold"
        label="Scale out above"
        as={PERCENT}
        suffix="% busy"
        validate={(share) =>
          share !== null && (share < 0.05 || share > 1) ? "From 5 to 100 %." : undefined
        }
      />
      <form.Text
        name="scaleInThreshold"
        label="Scale in below"
        as={PERCENT}
        suffix="% busy"
        validate={(share) =>
          share !== null && share >= out
            ? `Less than the ${PERCENT.format(out)} % for scaling out.`
            : undefined
        }
      />
    </FieldRow>
  );
}

function ListenerFields({ onWorkers, optional }: { onWorkers: boolean; optional: boolean }) {
  const form = useEnclosingForm<"CreateClusterRequest">();
  return (
    <>
      <FieldRow>
        <form.Text
          name="port"
          label={onWorkers ? "Load balancer port" : "Port"}
          as={optional ? zeroAsEmpty(PORT) : PORT}
          placeholder={optional ? "none, as for a database" : ""}
        />
        <form.Text
          name="instancePort"
          label="Instance port"
          placeholder="the same"
          as={zeroAsEmpty(PORT)}
        />
      </FieldRow>
      <form.Text name="healthPath" label="Health check path" placeholder="/health" />
      <DnsNameFields />
    </>
  );
}
