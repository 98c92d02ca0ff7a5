import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useAction } from "~/platform/forms/useAction";
import { useList } from "~/platform/live/useList";
import { useTimeZone } from "~/platform/live/useTimeZone";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { Empty } from "~/platform/ui/Empty";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { toDateField } from "~/platform/util/time";
import { plural } from "~/platform/util/words";

/** Lists the devices that have fetched a user's subscription, and forgets them. */
export default function DevicesDialog(props: { item: User; onClose(): void }) {
  const { id, name, deviceLimit } = props.item;
  const zone = useTimeZone();
  const reason = useWriteReason("users");
  const { items, error, again } = useList(apiPath("users/{user}/devices", id));
  const forget = useAction(
    (device: string, requestId) =>
      call(apiPath("users/{user}/devices/{device}:forget", id, device), {
        method: "POST",
        requestId,
      }),
    again,
  );
  const problem = error ? asProblem(error) : forget.problem;
  return (
    <Dialog
      title={`Devices of ${name}`}
      description={
        deviceLimit
          ? `Up to ${plural(deviceLimit, "device")} can fetch the subscription.`
          : "Devices are recorded only while the user has a device limit."
      }
      place="side"
      wide
      onClose={props.onClose}
    >
      <DialogBody>
        <FieldStack>
          {problem ? <Notice tone="bad">{problem.detail}</Notice> : null}
          {items === undefined && !error ? <Skeleton rows={2} /> : null}
          {items?.length === 0 ? (
            <Empty title="No device yet">An app must send a device id (HWID), as Happ does.</Empty>
          ) : null}
          {items?.length ? (
            <TableFrame
              label="Devices"
              footer="Forgetting makes room for another device. To cut one off, revoke the credentials."
            >
              <Head
                columns={["Device", "First seen", "Last seen", { name: "Actions", hidden: true }]}
              />
              <tbody>
                {items.map((device) => (
                  <tr key={device.id}>
                    <td>
                      {device.model || device.id}
                      <div className={t["muted"]}>
                        {device.system}
                        {device.allowed ? null : " (over the limit)"}
                      </div>
                    </td>
                    <td data-label="First seen">{toDateField(device.firstSeenAt, zone)}</td>
                    <td data-label="Last seen">{toDateField(device.lastSeenAt, zone)}</td>
                    <td className={t["actions"]}>
                      <Button
                        reason={reason}
                        busy={forget.busy}
                        onClick={() => void forget.run(device.id)}
                      >
                        Forget
                      </Button>
                    </td>
                  </tr>
                ))}
              </tbody>
            </TableFrame>
          ) : null}
        </FieldStack>
      </DialogBody>
    </Dialog>
  );
}
