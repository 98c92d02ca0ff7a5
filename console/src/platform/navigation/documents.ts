/** A document as messages name it: its path in the sources, perhaps with a heading. */
export const DOCUMENT = /docs\/[a-z0-9/-]+\.md(#[a-z0-9-]+)?/;

/** The guide of each page, by the first part of its path within a cluster. */
const GUIDES = new Map([
  ["", "docs/servers.md"],
  ["backups", "docs/backups.md"],
  ["elastic", "docs/elastic.md"],
  ["files", "docs/configuration-files.md"],
  ["firewall", "docs/firewall.md"],
  ["flavors", "docs/instances.md"],
  ["images", "docs/instances.md"],
  ["inbounds", "docs/vpn.md"],
  ["instances", "docs/instances.md"],
  ["jobs", "docs/applications.md#a-job"],
  ["networks", "docs/instances.md#connect-instances"],
  ["notifications", "docs/troubleshooting.md"],
  ["operations", "docs/troubleshooting.md#an-operation-has-failed"],
  ["panels", "docs/coming-from-a-vpn-panel.md#imported-subscription-urls-and-secrets"],
  ["plans", "docs/plans.md"],
  ["routes", "docs/vpn.md#routes"],
  ["secrets", "docs/secrets.md"],
  ["servers", "docs/servers.md"],
  ["services", "docs/applications.md"],
  ["trash", "docs/data.md#the-trash"],
  ["users", "docs/users.md"],
  ["volumes", "docs/data.md#volumes"],
]);

/** Where the master serves a document. */
export function urlOf(document: string): string {
  return `/${document.replace(".md", "")}`;
}

/** Where the master serves the guide for a page of the console, or else the table of contents. */
export function guideUrl(pathname: string): string {
  const page = pathname.replace("/clusters/self", "").split("/")[1] ?? "";
  const guide = pathname === "/" ? undefined : GUIDES.get(page);
  return guide === undefined ? "/docs/contents" : urlOf(guide);
}
