import { Plus } from "lucide-react";
import { useState } from "react";
import { Backups } from "~/cluster/backups/Backups";
import { SELF, apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Repository } from "~/platform/api/types/instance";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { itemPage } from "~/platform/kinds/kindPages";
import { Button } from "~/platform/ui/Button";

import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { AddRepository } from "./AddRepository";
import { RepositoryCard } from "./RepositoryCard";
import { useBackupList } from "./useBackupList";

export default function BackupsPage() {
  const { items, error, again } = useBackupList(apiPath("backup-repositories"));
  const [adding, setAdding] = useState(false);
  const reason = useWriteReason();
  return (
    <Page
      title="Backups"
      text="Encrypted copies of the cluster, its projects, containers and virtual machines."
      actions={
        <Button icon={<Plus size={15} />} reason={reason} onClick={() => setAdding(true)}>
          Add repository
        </Button>
      }
    >
      <Backups />
      {items === undefined && !error ? <Skeleton rows={3} /> : null}
      {error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : null}
      {items?.map((each) => (
        <RepositoryCard key={each.name} repository={each} onChange={again} />
      ))}
      {adding ? <AddRepository onClose={() => setAdding(false)} onDone={again} /> : null}
    </Page>
  );
}

export const Item = itemPage<Repository>({
  noun: "Backup repository",
  path: `${SELF}/backups`,
  scope: "other",
  useList: useRepositories,
  columns: [
    { name: "Place", of: ({ to }) => <code>{to}</code> },
    { name: "Worker", of: ({ nodeName }) => nodeName || "All workers" },
  ],
  actions: [],
  Details: Contents,
});

function useRepositories() {
  return useBackupList(apiPath("backup-repositories"));
}

function Contents({ item }: { item: Repository }) {
  return <RepositoryCard repository={item} onChange={useRepositories().again} />;
}
