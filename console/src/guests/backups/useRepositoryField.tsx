import { type ReactNode, useState } from "react";
import { Link } from "react-router";
import { SELF, apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { useList } from "~/platform/live/useList";
import { Notice } from "~/platform/ui/Notice";
import { SelectField } from "~/platform/ui/SelectField";
import { Skeleton } from "~/platform/ui/Skeleton";

const NONE = "There is no backup repository.";

/** Lets the user choose a backup repository. Without a repository, `reason` says why. */
export function useRepositoryField(initial?: string): {
  repository: string;
  reason: string | undefined;
  field: ReactNode;
} {
  const { items, error } = useList(apiPath("backup-repositories"));
  const [chosen, choose] = useState(initial);
  const repository = chosen ?? items?.find((each) => !each.secondary)?.name ?? "";
  if (items === undefined) {
    const reason = error ? asProblem(error).detail : "Loading the repositories…";
    return {
      repository,
      reason,
      field: error ? <Notice tone="bad">{reason}</Notice> : <Skeleton rows={1} />,
    };
  }
  if (items.length === 0) {
    const field = (
      <Notice
        tone="warn"
        action={
          <Link className="underlined" to={`${SELF}/backups`}>
            Add a repository
          </Link>
        }
      >
        {NONE}
      </Notice>
    );
    return { repository, reason: NONE, field };
  }
  const choices = items.map(({ name, to }) => ({ value: name, label: name, hint: to }));
  const field = (
    <SelectField label="Repository" value={repository} choices={choices} onChange={choose} />
  );
  return { repository, reason: undefined, field };
}
