import { CircleCheck } from "lucide-react";
import { useState } from "react";
import { Link } from "react-router";
import type { JoinString, NewJoinString, Node } from "~/platform/api/types/cluster";
import { useItem, useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Check } from "~/platform/ui/CheckList";
import { CopyLine } from "~/platform/ui/Copy";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Spinner } from "~/platform/ui/Spinner";
import { State } from "~/platform/ui/State";
import { relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import styles from "./JoinCommand.module.css";
import { JoinRequests } from "./JoinRequests";
import { type Asked, askedWith, joinedWith, rolesOf, waiting } from "./joining";

/** Shows the join command, the machines that wait for approval, and the nodes that have joined. */
export function JoinCommand(props: { made: NewJoinString; onClose(): void }) {
  const { made } = props;
  const [packages, setPackages] = useState(true);
  const now = useNow();
  const nodes = useItems("nodes").items;
  const string = useItem("join-strings", made.id);
  const come = string === undefined ? [] : joinedWith(string, nodes);
  const asked = string === undefined ? [] : askedWith([string], now);
  const from = made.cidr === "" ? "" : ` From ${made.cidr} only.`;
  return (
    <Dialog
      title="Paste this on the machine"
      description={`As root, ${relative(made.expiresAt, now)} at the latest.${from} Shown only here.`}
      onClose={props.onClose}
    >
      <DialogBody>
        <FieldStack>
          <CopyLine
            name="Copy command"
            text={packages ? made.command : `${made.command} --no-packages`}
            wrap
          />
          {made.roles.includes("worker") ? (
            <Check
              label="Install the distribution's packages for the worker's purposes"
              checked={packages}
              onChange={setPackages}
            />
          ) : null}
          {string === undefined ? (
            <Notice tone="warn">This command is revoked: no machine can join with it.</Notice>
          ) : (
            <Arrivals string={string} come={come} asked={asked} />
          )}
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button look={waiting(asked) > 0 ? "plain" : "primary"} onClick={props.onClose}>
          {come.length === 0 ? "Close" : "Done"}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}

function Arrivals(props: { string: JoinString; come: readonly Node[]; asked: readonly Asked[] }) {
  const { string, come, asked } = props;
  const coming = asked.filter(({ request }) => request.decision !== "rejected").length;
  const more = string.uses - come.length;
  return (
    <div className={styles["arrivals"]} aria-live="polite">
      {come.length === 0 ? null : (
        <ul aria-label="Joined nodes">
          {come.map((node) => (
            <Come key={node.id} node={node} />
          ))}
        </ul>
      )}
      {asked.length === 0 ? null : (
        <div className={styles["part"]}>
          <JoinRequests asked={asked} />
        </div>
      )}
      {coming > 0 || more <= 0 ? null : (
        <p className={styles["waiting"]}>
          <Spinner /> {waitsFor(string, come.length, more)}
        </p>
      )}
    </div>
  );
}

function Come({ node }: { node: Node }) {
  return (
    <li className={styles["come"]}>
      {node.status.state === "Joining" ? <Spinner /> : <CircleCheck size={16} aria-hidden />}
      <Link to={`/clusters/self?inspect=node/${node.id}`} className={styles["name"]}>
        {node.name}
      </Link>
      <span className={styles["address"]}>{node.publicAddress}</span>
      <State state={node.status.state} pill />
    </li>
  );
}

function waitsFor(string: JoinString, come: number, more: number): string {
  const roles = rolesOf(string.roles).toLowerCase();
  if (come > 0) {
    return `Up to ${more} more may come…`;
  }
  return string.approval
    ? `Waiting for the ${roles} to request approval…`
    : `Waiting for the ${roles}…`;
}
