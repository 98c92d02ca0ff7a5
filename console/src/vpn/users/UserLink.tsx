import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call, svgUrl } from "~/platform/api/client";
import { apiPath, urlOf } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User, UserLink as Link } from "~/platform/api/types/vpn";
import { useItems } from "~/platform/live/hooks";
import { CopyLine } from "~/platform/ui/Copy";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Segments } from "~/platform/ui/Segments";
import { Skeleton } from "~/platform/ui/Skeleton";
import { LinkWarning } from "./LinkWarning";
import styles from "./UserLink.module.css";

/** Shows a user's subscription URL or share link as text and as a QR code. */
export default function UserLink(props: { item: User; onClose(): void }) {
  const { item } = props;
  const [of, setOf] = useState<"subscription" | "link">("subscription");
  const acme = useItems("clusters").items.find((cluster) => cluster.self)?.acme;
  // The revision is part of the key: a revoked link must never be shown again.
  const asked = useQuery({
    queryKey: ["link", item.id, item.revision, acme],
    queryFn: ({ signal }) => call(apiPath("users/{user}/link", item.id), { signal }),
  });
  const data = asked.data;
  const single = data?.links[0];
  const text = of === "subscription" ? data?.subscriptionUrl : single?.link;
  const codeUrl = urlOf(apiPath("users/{user}/qr", item.id), { of, revision: item.revision });
  const code = useQuery({
    queryKey: ["qr", codeUrl, text],
    queryFn: ({ signal }) => svgUrl(codeUrl, signal),
    enabled: text !== undefined,
  });
  return (
    <Dialog
      title={`Subscription of ${item.name}`}
      description="Whoever has one of these can use the VPN as this user."
      place="side"
      onClose={props.onClose}
    >
      <DialogBody>
        <FieldStack>
          {item.status.state === "active" || item.status.state === "onHold" ? null : (
            <Notice tone="warn">
              This user is {item.status.state}: their app shows the reason instead of servers.
            </Notice>
          )}
          <Segments<"subscription" | "link">
            label="What to show"
            value={of}
            choices={[
              { value: "subscription", label: "Subscription" },
              { value: "link", label: "Share links" },
            ]}
            onChange={setOf}
          />
          {of === "subscription" && data?.certificateWarning ? (
            <LinkWarning warning={data.certificateWarning} link={data.subscriptionUrl} />
          ) : null}
          {of === "subscription" && data?.addressWarning ? (
            <Notice tone="warn">{data.addressWarning}</Notice>
          ) : null}
          {asked.isPending ? <Skeleton rows={2} height={120} /> : null}
          {asked.isError ? <Notice tone="bad">{asProblem(asked.error).detail}</Notice> : null}
          {text === undefined ? null : (
            <img
              className={styles["qr"]}
              src={code.data}
              alt={`QR code of the ${of} of ${item.name}`}
              width={240}
              height={240}
            />
          )}
          {data !== undefined && of === "subscription" ? (
            <div>
              <CopyLine name="Copy subscription URL" text={data.subscriptionUrl} wrap />
              <p className={styles["hint"]}>
                One URL for all servers. The app refreshes it automatically.
              </p>
            </div>
          ) : null}
          {data !== undefined && of === "link" ? <ShareLinks links={data.links} /> : null}
        </FieldStack>
      </DialogBody>
    </Dialog>
  );
}

function ShareLinks(props: { links: Link["links"] }) {
  if (props.links.length === 0) {
    return <Notice tone="warn">No route of this user has a live inbound.</Notice>;
  }
  return (
    <ul className={styles["links"]}>
      {props.links.map((link) => (
        <li key={link.link}>
          <h3 className={styles["name"]}>{link.name}</h3>
          <CopyLine name={`Copy share link of ${link.name}`} text={link.link} />
        </li>
      ))}
      <li className={styles["hint"]}>
        A share link is for one server and does not update. The QR code shows the first one.
      </li>
    </ul>
  );
}
