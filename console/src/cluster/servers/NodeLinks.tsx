import type { LinkReport } from "~/platform/api/types/cluster";
import { useHistory, useItem } from "~/platform/live/hooks";
import { Dot } from "~/platform/ui/State";
import styles from "~/platform/ui/panel.module.css";

/** Shows the health of a node's connections to the masters, over several network links. */
export function NodeLinks(props: { node: string }) {
  const reports = useHistory(props.node)?.latest.links ?? [];
  if (reports.length === 0) {
    return null;
  }
  return (
    <section className={styles["section"]}>
      <h3>Network links to masters</h3>
      <div className={styles["rows"]}>
        {reports.map((report) => (
          <LinkReportLine key={`${report.master} ${report.address}`} report={report} />
        ))}
      </div>
    </section>
  );
}

function LinkReportLine({ report }: { report: LinkReport }) {
  const master = useItem("nodes", report.master);
  const late = Math.round(report.late * 100);
  const trip = `${(report.roundTripMicros / 1000).toFixed(1)} ms`;
  return (
    <div className={styles["row"]}>
      <Dot tone={report.reachable ? "ok" : "bad"} />
      <span className={styles["rowName"]}>
        {master?.name ?? "A master"} <span className={styles["mono"]}>{report.address}</span>
      </span>
      <span className={styles["muted"]} style={{ marginLeft: "auto" }}>
        {report.reachable ? trip : "No answer"}
        {report.reachable && late > 0 ? `, ${late} % late` : ""}
        {report.inUse ? ", in use" : ""}
      </span>
    </div>
  );
}
