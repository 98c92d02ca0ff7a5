import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useLocalForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useOperation } from "~/platform/operations/useOperation";
import { Notice } from "~/platform/ui/Notice";
import { SelectField } from "~/platform/ui/SelectField";
import { binary } from "~/platform/util/bytes";
import { exact } from "~/platform/util/time";
import { nameError } from "./project";
import { useRepositoryField } from "~/guests/backups/useRepositoryField";

const NONE = "The repository has no backup of a project.";

/** Restores a project from a backup. An `id` of the form `BACKUP/REPOSITORY` preselects one. */
export default function RestoreProject({ id, onClose }: Closes & { id: string }) {
  const [, preselected, where] = /^([^/]+)\/(.+)$/.exec(id) ?? [];
  const { repository, reason, field } = useRepositoryField(where);
  const form = useLocalForm({ name: "", inPlace: false, stopped: false });
  const { name, inPlace, stopped } = form.values;
  const listed = useQuery({
    queryKey: ["project-backups", repository],
    queryFn: ({ signal }) =>
      call(apiPath("backup-repositories/{repository}/contents", repository), { signal }),
    enabled: repository !== "",
    gcTime: 0,
    retry: false,
  });
  const backups = listed.data?.items.filter(({ type }) => type === "project") ?? [];
  const [chosen, choose] = useState(preselected);
  const backup = backups.find((each) => each.id === chosen) ?? backups[0];
  const action = useOperation((_: object, requestId) =>
    call(apiPath("projects/{project}:restore", name || (backup?.name ?? "")), {
      method: "POST",
      body: { backup: backup?.id, repository, inPlace, stopped },
      requestId,
    }),
  );
  return (
    <FormDialog
      title="Restore a project"
      description={
        inPlace
          ? "The project stops, and gets the backup's data and version. Its present data goes to the trash."
          : "Creates a new project from a backup. Nothing is overwritten."
      }
      submit="Restore"
      scope="guests"
      reason={reason ?? (backup === undefined ? "There is no backup to restore." : undefined)}
      form={form}
      action={action}
      onClose={onClose}
    >
      {field}
      {listed.isError ? <Notice tone="bad">{asProblem(listed.error).detail}</Notice> : null}
      {listed.isSuccess && backup === undefined ? <Notice tone="info">{NONE}</Notice> : null}
      {backup === undefined ? null : (
        <SelectField
          label="Backup"
          value={backup.id}
          choices={backups.map((each) => ({
            value: each.id,
            label: `${each.name}, ${exact(each.savedAt)}`,
            hint: `${binary(each.diskBytes)} of volumes`,
          }))}
          onChange={choose}
        />
      )}
      <form.Check name="inPlace" label="Restore in place" />
      <form.Text
        name="name"
        label={inPlace ? "Project" : "New name"}
        hint={inPlace ? "Another project gets only the data." : undefined}
        optional
        placeholder={backup?.name ?? ""}
        validate={(text) => (text === "" ? undefined : nameError(text))}
      />
      <form.Check name="stopped" label="Leave its services and jobs stopped" />
    </FormDialog>
  );
}
