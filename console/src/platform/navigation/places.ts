const MAP = "/clusters/self";

/** A page of the console. */
export interface Place {
  name: string;
  to: string;
}

/**
 * Maps a CLI command's first one or two words to the page that does the same. Null for commands
 * that need root on a machine or run against another cluster.
 */
export const PLACES: ReadonlyMap<string, Place | null> = new Map([
  ...at("Map", MAP, "node", "nodes", "master", "masters", "links"),
  ...at("Fleet", "/", "cluster", "time"),
  ...at(
    "Elastic clusters",
    "/elastic",
    "loadbalancer",
    "cluster domain",
    "cluster rollout",
    "cluster scale",
  ),
  ...at("Projects", "/projects", "project"),
  ...at("Services", "/services", "service"),
  ...at("Jobs", "/jobs", "job"),
  ...at("Inbounds", `${MAP}/inbounds`, "inbound"),
  ...at("Routes", `${MAP}/routes`, "exit"),
  ...at("Users", `${MAP}/users`, "user"),
  ...at("Panels", `${MAP}/panels`, "panel"),
  ...at("Instances", `${MAP}/instances`, "instance", "snapshot"),
  ...at("Volumes", `${MAP}/volumes`, "volume"),
  ...at("Files", `${MAP}/files`, "config"),
  ...at("Firewall", `${MAP}/firewall`, "firewall"),
  ...at("Operations", `${MAP}/operations`, "operation", "operations"),
  ...at("Trash", `${MAP}/trash`, "trash"),
  ...at("Notifications", `${MAP}/notifications`, "events"),
  ...at("Cluster settings", "/settings/cluster", "address", "backup", "cluster delete"),
  ...at("Alert settings", "/settings/alerts", "mail", "webhook"),
  ...at("Secrets and keys", `${MAP}/secrets`, "secret"),
  ...at("Join strings", "/settings/join-strings", "join-info"),
  ...at("Certificates", "/settings/certificates", "cert"),
  ...at("Upgrade", "/settings/upgrade", "upgrade"),
  ...at("Unreadable rows", "/settings/repair", "repair"),
  ...[
    "admin reset",
    "backup restore",
    "cluster show",
    "doctor",
    "node readdress",
    "operation show",
    "quorum",
    "reconnect",
    "token",
    "uninstall",
  ].map((command) => [command, null] as const),
]);

function at(name: string, to: string, ...commands: string[]): (readonly [string, Place])[] {
  const place = { name, to };
  return commands.map((command) => [command, place]);
}

/** The keys in {@link PLACES} of the commands that a message of the API quotes. */
export function commandsIn(message: string): string[] {
  return [...message.matchAll(/'covey ([a-z-]+)( [a-z-]+)?/g)].map(([, first = "", second = ""]) =>
    PLACES.has(first + second) ? first + second : first,
  );
}
