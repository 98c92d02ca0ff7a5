import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { ApiProblem } from "~/api/problem";
import type { SplitList } from "~/api/types/vpn";
import { FormDialog } from "~/forms/FormDialog";
import { QuickPicks } from "~/forms/QuickPicks";
import { fieldError } from "~/forms/useAction";
import { useCreate } from "~/forms/useCreate";
import { useEdit } from "~/forms/useEdit";
import { changed, useFields } from "~/forms/useFields";
import { FieldRow, TextArea, TextField } from "~/ui/Field";

const EMPTY = {
  name: "",
  domains: "",
  networks: "",
  countries: "",
  sources: "",
  refreshMinutes: "1440",
};
type Values = typeof EMPTY;

const IPVERSE =
  "https://raw.githubusercontent.com/ipverse/country-ip-blocks/master/country/{country}";

const entries = (text: string) => text.split(/[\s,]+/).filter(Boolean);

function request(values: Values) {
  return {
    name: values.name.trim(),
    domains: entries(values.domains),
    networks: entries(values.networks),
    countries: entries(values.countries),
    sources: values.sources.split(/\s+/).filter(Boolean),
    refreshMinutes: Number(values.refreshMinutes) || 0,
  };
}

export function NewSplitList(props: { onClose(): void }) {
  const [values, set] = useFields(EMPTY);
  const action = useCreate("split-lists", sender("POST", apiPath("split-lists")), props.onClose);
  return (
    <FormDialog
      title="New split list"
      submit="Create list"
      action={action}
      fields={Object.keys(EMPTY)}
      onSubmit={() => void action.run(request(values))}
      onClose={props.onClose}
    >
      <Fields values={values} set={set} problem={action.problem} />
    </FormDialog>
  );
}

export function EditSplitList({ item, onClose }: { item: SplitList; onClose(): void }) {
  const [before] = useState(() => ({
    name: item.name,
    domains: item.domains.join("\n"),
    networks: item.networks.join("\n"),
    countries: item.countries.join(", "),
    sources: item.sources.join("\n"),
    refreshMinutes: String(item.refreshMinutes),
  }));
  const [values, set] = useFields(before);
  const edit = useEdit("split-lists", item, apiPath("split-lists/{splitlist}", item.id), onClose);
  return (
    <FormDialog
      scope="other"
      title={`Edit ${item.name}`}
      submit="Save"
      action={edit.action}
      fields={Object.keys(EMPTY)}
      onSubmit={() => edit.save(changed(request(before), request(values)))}
      onOverwrite={edit.overwrite}
      onClose={onClose}
    >
      <Fields values={values} set={set} problem={edit.action.problem} />
    </FormDialog>
  );
}

function Fields(props: {
  values: Values;
  set(name: keyof Values): (value: string) => void;
  problem: ApiProblem | undefined;
}) {
  const field = (name: keyof Values) => ({
    value: props.values[name],
    onChange: props.set(name),
    error: fieldError(props.problem, name),
  });
  const withCountries =
    `${props.values.sources}\n${IPVERSE}/ipv4-aggregated.txt\n${IPVERSE}/ipv6-aggregated.txt`.trim();
  return (
    <>
      <TextField label="Name" placeholder="Domestic sites" {...field("name")} />
      <FieldRow>
        <TextArea
          label="Domains"
          hint="Each includes its subdomains."
          optional
          mono
          {...field("domains")}
        />
        <TextArea
          label="Networks"
          hint="Such as 203.0.113.0/24."
          optional
          mono
          {...field("networks")}
        />
      </FieldRow>
      <div>
        <TextArea
          label="Sources"
          hint="URLs of text files with one domain or network on each line. {country} stands for each of the countries."
          optional
          mono
          {...field("sources")}
        />
        <QuickPicks
          label="Sources"
          picks={[{ label: "Add ipverse's country sets", value: withCountries }]}
          none="None"
          onPick={props.set("sources")}
        />
      </div>
      <FieldRow>
        <TextField label="Countries" placeholder="de, at" optional {...field("countries")} />
        <TextField
          label="Download every"
          suffix="minutes"
          inputMode="numeric"
          {...field("refreshMinutes")}
        />
      </FieldRow>
    </>
  );
}
