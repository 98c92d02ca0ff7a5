import { useState } from "react";
import { call } from "~/api/client";
import type { QueryOf } from "~/api/operations";
import { apiPath } from "~/api/paths";
import type { FirewallVerdict } from "~/api/schema";
import { FormProblem } from "~/forms/FormProblem";
import { useAction } from "~/forms/useAction";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { FieldRow, TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { SelectField } from "~/ui/SelectField";
import styles from "./Firewall.module.css";

const PROTOCOLS = ["tcp", "udp", "icmp"].map((value) => ({ value, label: value.toUpperCase() }));

/** Tests which rule applies to a connection. */
export function ConnectionTest() {
  const [query, setQuery] = useState({ from: "", to: "", protocol: "tcp" });
  const [verdict, setVerdict] = useState<FirewallVerdict>();
  const test = useAction(requestVerdict, (result) => setVerdict(result));
  const field = (name: keyof typeof query) => ({
    value: query[name],
    onChange(value: string) {
      setQuery({ ...query, [name]: value });
      setVerdict(undefined);
    },
  });
  return (
    <Card>
      <CardHead
        title="Test a connection"
        text="Finds the deciding rule without sending a packet."
      />
      <form
        className={styles["body"]}
        onSubmit={(event) => {
          event.preventDefault();
          void test.run(query);
        }}
      >
        <FieldRow>
          <TextField label="From" placeholder="192.0.2.10" required {...field("from")} />
          <TextField label="To" placeholder="frankfurt:22" required {...field("to")} />
          <SelectField label="Protocol" choices={PROTOCOLS} {...field("protocol")} />
        </FieldRow>
        <FormProblem problem={test.problem} />
        {verdict ? (
          <Notice live tone={verdict.action === "ACCEPT" ? "info" : "warn"} title={verdict.action}>
            {verdict.rule
              ? `on ${verdict.node} by [${verdict.rule.section}] ${verdict.rule.text}`
              : "The firewall does not filter this connection."}
          </Notice>
        ) : null}
        <div className={styles["buttons"]}>
          <Button type="submit" busy={test.busy}>
            Test
          </Button>
        </div>
      </form>
    </Card>
  );
}

function requestVerdict(query: QueryOf<"firewall/verdict", "GET">) {
  return call(apiPath("firewall/verdict"), { query });
}
