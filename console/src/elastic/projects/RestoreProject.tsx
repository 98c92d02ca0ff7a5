import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useLocalForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useOperation } from "~/platform/operations/useOperation";
import { SelectField } from "~/platform/ui/SelectField";
import { binary } from "~/platform/util/bytes";
import { exact } from "~/platform/util/time";
import { useSettled } from "~/platform/util/useSettled";
import { nameError } from "./project";
import { useRepositoryField } from "./useRepositoryField";

const SETTLED_MILLIS = 400;

/** Creates a project from a backup. The API lists backups only by the name of their project. */
export default function RestoreProject({ onClose }: Closes) {
  const { repository, reason, field } = useRepositoryField();
  const form = useLocalForm({ from: "", name: "" });
  const { from, name } = form.values;
  const settled = useSettled(from, SETTLED_MILLIS);
  const listed = useQuery({
    queryKey: ["project-backups", repository, from],
    queryFn: ({ signal }) =>
      call(apiPath("projects/{project}/backups", from), { query: { repository }, signal }),
    enabled: repository !== "" && settled === from && nameError(from) === undefined,
    gcTime: 0,
    retry: false,
  });
  const backups = listed.data?.items ?? [];
  const [chosen, choose] = useState("");
  const backup = (backups.find(({ id }) => id === chosen) ?? backups[0])?.id;
  const action = useOperation((_: object, requestId) =>
    call(apiPath("projects/{project}:restore", name || from), {
      method: "POST",
      body: { backup, repository },
      requestId,
    }),
  );
  const none =
    listed.data?.items.length === 0 ? "The repository has no backup of this project." : undefined;
  return (
    <FormDialog
      title="Restore a project"
      description="Creates a new project from a backup. Nothing is overwritten."
      submit="Restore"
      scope="guests"
      reason={reason ?? (backup === undefined ? "Name a project that has a backup." : undefined)}
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text
        name="from"
        label="Project in the backup"
        placeholder="shop"
        hint="The project need not exist any longer."
        error={listed.isError ? asProblem(listed.error).detail : none}
      />
      {field}
      {backup === undefined ? null : (
        <SelectField
          label="Backup"
          value={backup}
          choices={backups.map(({ id, savedAt, volumeBytes }) => ({
            value: id,
            label: exact(savedAt),
            hint: `${binary(volumeBytes)} of volumes`,
          }))}
          onChange={choose}
        />
      )}
      <form.Text
        name="name"
        label="New name"
        optional
        placeholder={from}
        validate={(text) => (text === "" ? undefined : nameError(text))}
      />
    </FormDialog>
  );
}
