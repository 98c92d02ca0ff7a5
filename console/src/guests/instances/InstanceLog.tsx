import { Link } from "react-router";
import { LogView } from "~/guests/logs/LogView";
import { apiPath, urlOf } from "~/platform/api/paths";
import type { Instance } from "~/platform/api/schema";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { INSTANCES_PAGE } from "./guest";

/** Shows an instance's log, and how to open a shell in it unless it has `ended`. */
export default function InstanceLog(props: {
  item: Pick<Instance, "id" | "name"> & Partial<Instance>;
  ended?: boolean;
  onClose(): void;
}) {
  const { id, name, guest } = props.item;
  return (
    <Dialog place="side" wide title={`Log of ${name}`} onClose={props.onClose}>
      <DialogBody>
        <FieldStack>
          <LogView url={urlOf(apiPath("instances/{instance}/logs", id), {})} />
          {props.ended ? null : (
            <Link
              to={`${INSTANCES_PAGE}/${id}?console=${guest?.vm ? "serial" : "shell"}`}
              className="underlined"
            >
              Open {guest?.vm ? "its serial console" : "a shell in it"}
            </Link>
          )}
        </FieldStack>
      </DialogBody>
    </Dialog>
  );
}
