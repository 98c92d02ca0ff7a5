import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { FirewallVerdict } from "~/platform/api/schema";
import { FormFrame } from "~/platform/forms/FormFrame";
import { useAction } from "~/platform/forms/useAction";
import { useLocalForm } from "~/platform/forms/useForm";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { FieldRow } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import styles from "./Firewall.module.css";

const PROTOCOLS = ["tcp", "udp", "icmp"].map((value) => ({ value, label: value.toUpperCase() }));

/** Tests which rule applies to a connection. */
export function ConnectionTest() {
  const form = useLocalForm({ from: "", to: "", protocol: "tcp" });
  const [verdict, setVerdict] = useState<FirewallVerdict>();
  const test = useAction<object, FirewallVerdict>(
    () => call(apiPath("firewall/verdict"), { query: form.values }),
    setVerdict,
  );
  const onChange = () => setVerdict(undefined);
  const footer = (
    <div className={styles["buttons"]}>
      <Button type="submit" busy={test.busy}>
        Test
      </Button>
    </div>
  );
  return (
    <Card>
      <CardHead
        title="Test a connection"
        text="Finds the deciding rule without sending a packet."
      />
      <FormFrame className={styles["body"]} form={form} action={test} footer={footer}>
        <FieldRow>
          <form.Text name="from" label="From" placeholder="192.0.2.10" onChange={onChange} />
          <form.Text name="to" label="To" placeholder="frankfurt:22" onChange={onChange} />
          <form.Select name="protocol" label="Protocol" choices={PROTOCOLS} onChange={onChange} />
        </FieldRow>
        {verdict ? (
          <Notice live tone={verdict.action === "ACCEPT" ? "info" : "warn"} title={verdict.action}>
            {verdict.rule
              ? `on ${verdict.node} by [${verdict.rule.section}] ${verdict.rule.text}`
              : "The firewall does not filter this connection."}
          </Notice>
        ) : null}
      </FormFrame>
    </Card>
  );
}
