import { useQuery } from "@tanstack/react-query";
import { apiPath } from "~/platform/api/paths";
import type { ConfigRules } from "~/platform/api/schema";
import { Card, CardHead } from "~/platform/ui/Card";
import { State } from "~/platform/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { sentence } from "~/platform/util/words";
import { configQuery } from "./api";
import styles from "./FilesPage.module.css";

const PENDING_REFRESH_MILLIS = 2000;

/** Shows the rules that cover a path, and the result of their commands on each node. */
export function Rules({ path }: { path: string }) {
  const covers = (rule: { path: string }) =>
    rule.path === "" || `${path}/`.startsWith(`${rule.path}/`);
  const { data } = useQuery({
    ...configQuery(apiPath("config-rules")),
    refetchInterval: ({ state }) =>
      state.data?.results.some((result) => covers(result) && result.state === "pending")
        ? PENDING_REFRESH_MILLIS
        : false,
  });
  return data?.items.filter(covers).map((rule) => (
    <Card key={rule.path}>
      <CardHead
        title={`Rule for /${rule.path}`}
        text={`Readers: ${rule.readers}. Writers: ${rule.writers}.${rule.suffix && ` Commands apply to *${rule.suffix}.`}`}
      />
      <div className={styles["body"]}>
        {rule.check ? (
          <p>
            Check: <code>{rule.check}</code>
          </p>
        ) : null}
        {rule.onChange ? (
          <>
            <p>
              On change: <code>{rule.onChange}</code>
            </p>
            <Results results={data.results.filter((result) => result.path === rule.path)} />
          </>
        ) : null}
      </div>
    </Card>
  ));
}

function Results({ results }: { results: ConfigRules["results"] }) {
  return (
    <TableFrame label="Results">
      <Head columns={["Node", "State", "Exit code", "Finished", "Output"]} />
      <tbody>
        {results.map((result) => (
          <tr key={result.node}>
            <td className={t["name"]}>{result.node}</td>
            <td data-label="State">
              <State state={sentence(result.state)} />
            </td>
            <td data-label="Exit code">{result.exitCode}</td>
            <td data-label="Finished">{result.finishedAt ? exact(result.finishedAt) : ""}</td>
            <td data-label="Output">
              <code>{result.output}</code>
            </td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}
