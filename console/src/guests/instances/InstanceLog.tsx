import { useEffect, useState } from "react";
import { Link } from "react-router";
import { apiPath, urlOf } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Instance } from "~/platform/api/types/instance";
import { LogLines } from "~/cluster/operations/LogLines";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { INSTANCES_PAGE } from "./guest";
import { listen } from "./logText";

/** Streams an instance's log and shows how to open a shell in it. */
export default function InstanceLog(props: {
  item: Pick<Instance, "id" | "name"> & Partial<Instance>;
  failed?: boolean;
  ended?: boolean;
  onClose(): void;
}) {
  const { id, name, guest } = props.item;
  const path = urlOf(
    apiPath("instances/{instance}/log", id),
    props.failed ? { failed: true } : { follow: true },
  );
  const [text, setText] = useState("");
  const [end, setEnd] = useState<string>();

  useEffect(() => {
    const abort = new AbortController();
    listen(path, abort.signal, (log) => {
      setText(log.text);
      setEnd(log.end);
    }).catch((refusal: unknown) => abort.signal.aborted || setEnd(asProblem(refusal).detail));
    return () => abort.abort();
  }, [path]);

  return (
    <Dialog place="side" wide title={`Log of ${name}`} onClose={props.onClose}>
      <DialogBody>
        <FieldStack>
          <LogLines lines={text === "" ? [] : [text]} />
          {text === "" && end === undefined ? <p>The log is empty.</p> : null}
          {end === undefined || end === "" ? null : <Notice tone="warn">{end}</Notice>}
          {props.failed || props.ended ? null : (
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
