import { Plus, Trash2 } from "lucide-react";
import { call, newRequestId } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { JoinString } from "~/api/types/cluster";
import { useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { JoinRequests } from "~/forms/JoinRequests";
import { approvalOf, askedWith, rolesOf, waiting } from "~/forms/joining";
import { useItems, useLive } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { IconButton } from "~/ui/IconButton";
import { State } from "~/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { showToast, warn } from "~/ui/toasts";
import { exact, relative } from "~/util/time";
import { useNow } from "~/util/useNow";
import { ListState } from "./ListState";
import styles from "./SettingsPage.module.css";

export function JoinStrings() {
  const { items, synced } = useItems("join-strings");
  const { store } = useLive();
  const { show } = useDialog();
  const reason = useWriteReason();
  const locked = useWriteReason("topology");
  const now = useNow();
  const strings = items.toSorted((a, b) => (a.createdAt < b.createdAt ? 1 : -1));
  const asked = askedWith(strings, now);

  function revoke({ id, revision }: JoinString) {
    call(apiPath("join-strings/{joinString}", id), {
      method: "DELETE",
      requestId: newRequestId(),
    }).then(
      () => {
        showToast("The join string is revoked");
        store.remove("join-strings", id, revision);
      },
      (refusal: unknown) => warn("The join string still works", asProblem(refusal).detail),
    );
  }

  return (
    <Card>
      <CardHead
        title="Join strings"
        text="Each join string has a use limit and an expiry. Its secret is not stored."
        action={
          <Button icon={<Plus size={15} />} reason={locked} onClick={() => show("join")}>
            Join with a command
          </Button>
        }
      />
      {asked.length === 0 ? null : (
        <div className={styles["asked"]}>
          <JoinRequests asked={asked} />
        </div>
      )}
      <ListState
        items={synced ? strings : undefined}
        error={undefined}
        empty="None is open: nobody can join now."
      >
        {(strings) => (
          <TableFrame label="Join strings">
            <Head
              columns={[
                "For",
                "Approval",
                "From",
                "Used",
                "Created",
                "Expires",
                { name: "Actions", hidden: true },
              ]}
            />
            <tbody>
              {strings.map((each) => (
                <tr key={each.id}>
                  <td className={t["name"]}>{rolesOf(each.roles)}</td>
                  <td data-label="Approval">
                    <Approval string={each} now={now} />
                  </td>
                  <td data-label="From" className={t["muted"]}>
                    {each.cidr === "" ? "Anywhere" : <code>{each.cidr}</code>}
                  </td>
                  <td data-label="Used">
                    {each.status.usedBy.length} of {each.uses}
                  </td>
                  <td data-label="Created" className={t["muted"]}>
                    {relative(each.createdAt, now)}
                  </td>
                  <td data-label="Expires" className={t["muted"]} title={exact(each.expiresAt)}>
                    {relative(each.expiresAt, now)}
                  </td>
                  <td className={t["actions"]}>
                    <IconButton
                      name="Revoke"
                      icon={<Trash2 size={15} />}
                      reason={reason}
                      onClick={() => revoke(each)}
                    />
                  </td>
                </tr>
              ))}
            </tbody>
          </TableFrame>
        )}
      </ListState>
    </Card>
  );
}

function Approval(props: { string: JoinString; now: number }) {
  const text = approvalOf(props.string, props.now);
  const waits = waiting(askedWith([props.string], props.now)) > 0;
  return props.string.approval ? (
    <State state={text} label={text} tone={waits ? "warn" : "idle"} pill />
  ) : (
    <span className={t["muted"]}>{text}</span>
  );
}
