import styles from "~/elastic/clusters/Elastic.module.css";
import type { Project } from "~/platform/api/types/cluster";
import { Empty } from "~/platform/ui/Empty";
import { State } from "~/platform/ui/State";
import { Head, Noted, RowLink, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { sentence } from "~/platform/util/words";

/** SSH, mail, DNS and the usual databases and queues. */
const NOT_WEB = new Set([22, 25, 53, 1883, 3306, 5432, 5672, 6379, 27_017]);

/** Lists a project's services and jobs. Each row leads to its own page. */
export function ProjectServices({ project }: { project: Project }) {
  if (project.services.length === 0) {
    return <Empty title="No services">Deploy a Compose file to add services.</Empty>;
  }
  return (
    <TableFrame label={`Services of ${project.name}`}>
      <Head columns={["Name", "State", "Healthy", "Image", "Addresses"]} />
      <tbody>
        {project.services.map(({ id, name, type, ...service }) => (
          <tr key={id}>
            <td>
              <Noted note={sentence(type)}>
                <RowLink to={`${type === "job" ? "/jobs" : "/services"}/${id}`}>{name}</RowLink>
              </Noted>
            </td>
            <td data-label="State" className={t["wraps"]}>
              <Noted note={service.why}>
                <State state={service.state} />
              </Noted>
            </td>
            <td data-label="Healthy">
              {type === "job" ? null : `${service.healthy} of ${service.size}`}
            </td>
            <td data-label="Image" className={t["wraps"]}>
              {service.image}
            </td>
            <td data-label="Addresses">
              {service.addresses.length === 0 ? null : (
                <div className={styles["long"]}>
                  {service.addresses.map((address) => (
                    <div key={address}>
                      <Address text={address} />
                    </div>
                  ))}
                </div>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}

/** A domain, or HOST:PORT->CONTAINER_PORT. It is a link unless a browser has no use for it. */
function Address({ text }: { text: string }) {
  const [, host, inside] = /^(.+:\d+)->(\d+)$/.exec(text) ?? [];
  const url = !text.includes("->")
    ? `https://${text}`
    : host && !NOT_WEB.has(Number(inside)) && `${inside === "443" ? "https" : "http"}://${host}`;
  return url && !text.includes("*") ? (
    <a href={url} target="_blank" rel="noreferrer" className="underlined">
      {text}
    </a>
  ) : (
    text
  );
}
