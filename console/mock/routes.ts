import type { Handler } from "./answers.ts";
import * as access from "./handlers/access.ts";
import * as backups from "./handlers/backups.ts";
import * as certificates from "./handlers/certificates.ts";
import * as cluster from "./handlers/cluster.ts";
import * as domains from "./handlers/domains.ts";
import * as elastic from "./handlers/elastic.ts";
import * as firewall from "./handlers/firewall.ts";
import * as fleet from "./handlers/fleet.ts";
import * as clouds from "./handlers/clouds.ts";
import * as instances from "./handlers/instances.ts";
import * as joins from "./handlers/joins.ts";
import * as masters from "./handlers/masters.ts";
import * as nodes from "./handlers/nodes.ts";
import * as parts from "./handlers/parts.ts";
import * as repositories from "./handlers/repositories.ts";
import * as time from "./handlers/time.ts";
import * as upgrade from "./handlers/upgrade.ts";
import * as users from "./handlers/users.ts";
import * as volumes from "./handlers/volumes.ts";
import * as vpn from "./handlers/vpn.ts";
import * as work from "./handlers/work.ts";

const SELF = "/v1/clusters/self";

/** Method, path (`*` matches one segment) and handler. */
const TABLE: readonly [string, string, Handler][] = [
  ["GET", "/v1/clusters", cluster.clusters],
  ["POST", "/v1/clusters", fleet.addCluster],
  ["GET", SELF, cluster.oneCluster],
  ["PATCH", SELF, cluster.changeCluster],
  ["GET", `${SELF}/time`, time.show],
  ["POST", `${SELF}/time:set`, time.set],
  ["PUT", `${SELF}/mail`, cluster.setMail],
  ["DELETE", `${SELF}/mail`, cluster.forgetMail],
  ["POST", `${SELF}/mail:test`, cluster.testMail],
  ["PUT", `${SELF}/webhook`, cluster.setWebhook],
  ["DELETE", `${SELF}/webhook`, cluster.forgetWebhook],
  ["POST", `${SELF}/webhook:test`, cluster.testWebhook],
  ["GET", `${SELF}/upgrade`, upgrade.show],
  ["POST", `${SELF}/upgrade`, upgrade.start],
  ["POST", `${SELF}/upgrade:plan`, upgrade.plan],
  ["POST", `${SELF}/upgrade:finalize`, upgrade.finalize],
  ["GET", `${SELF}/masters`, cluster.masters],
  ["GET", `${SELF}/nodes`, nodes.listNodes],
  ["POST", `${SELF}/nodes`, nodes.createNode],
  ["GET", `${SELF}/nodes/*`, nodes.oneNode],
  ["PATCH", `${SELF}/nodes/*`, nodes.changeNode],
  ["DELETE", `${SELF}/nodes/*`, nodes.deleteNode],
  ["POST", `${SELF}/nodes/*:drain`, nodes.drain],
  ["POST", `${SELF}/nodes/*:resume`, nodes.resume],
  ["POST", `${SELF}/nodes/*:makeMaster`, nodes.makeMaster],
  ["POST", `${SELF}/masters`, masters.add],
  ["DELETE", `${SELF}/masters/*`, masters.remove],
  ["GET", `${SELF}/join-strings`, joins.list],
  ["POST", `${SELF}/join-strings`, joins.create],
  ["DELETE", `${SELF}/join-strings/*`, joins.remove],
  ["POST", `${SELF}/join-strings/*:approve`, joins.approve],
  ["POST", `${SELF}/join-strings/*:reject`, joins.reject],
  ["GET", `${SELF}/inbounds`, vpn.listInbounds],
  ["POST", `${SELF}/inbounds`, vpn.createInbound],
  ["GET", `${SELF}/inbounds/*`, vpn.oneInbound],
  ["PATCH", `${SELF}/inbounds/*`, vpn.changeInbound],
  ["DELETE", `${SELF}/inbounds/*`, vpn.deleteInbound],
  ["GET", `${SELF}/routes`, vpn.listRoutes],
  ["POST", `${SELF}/routes`, vpn.createRoute],
  ["GET", `${SELF}/routes/*`, vpn.oneRoute],
  ["PATCH", `${SELF}/routes/*`, vpn.changeRoute],
  ["DELETE", `${SELF}/routes/*`, vpn.deleteRoute],
  ["GET", `${SELF}/users`, users.listUsers],
  ["POST", `${SELF}/users`, users.createUser],
  ["POST", `${SELF}/users/*:reset`, users.resetUser],
  ["POST", `${SELF}/users/*:revoke`, users.revokeUser],
  ["GET", `${SELF}/users/*/link`, users.userLink],
  ["GET", `${SELF}/users/*/qr`, users.userQr],
  ["GET", `${SELF}/users/*`, users.oneUser],
  ["PATCH", `${SELF}/users/*`, users.changeUser],
  ["DELETE", `${SELF}/users/*`, users.deleteUser],
  ["GET", `${SELF}/clouds`, clouds.list],
  ["POST", `${SELF}/clouds`, clouds.create],
  ["GET", `${SELF}/clouds/*/offer`, clouds.offer],
  ["DELETE", `${SELF}/clouds/*`, clouds.remove],
  ["POST", `${SELF}/images:pull`, instances.pull],
  ["POST", `${SELF}/images:download`, instances.download],
  ["DELETE", `${SELF}/images/*`, parts.deleteImage],
  ["POST", `${SELF}/flavors`, parts.createFlavor],
  ["DELETE", `${SELF}/flavors/*`, parts.deleteFlavor],
  ["GET", `${SELF}/flavors/*/room`, parts.room],
  ["GET", `${SELF}/keypairs`, parts.listKeypairs],
  ["POST", `${SELF}/keypairs`, parts.createKeypair],
  ["DELETE", `${SELF}/keypairs/*`, parts.deleteKeypair],
  ["GET", `${SELF}/networks`, parts.listNetworks],
  ["POST", `${SELF}/networks`, parts.createNetwork],
  ["DELETE", `${SELF}/networks/*`, parts.deleteNetwork],
  ["POST", `${SELF}/instances`, instances.create],
  ["PATCH", `${SELF}/instances/*`, instances.change],
  ["DELETE", `${SELF}/instances/*`, instances.remove],
  ["GET", `${SELF}/instances/*/log`, instances.log],
  ["GET", `${SELF}/instance-failures`, instances.failures],
  ["POST", `${SELF}/instances/*/snapshots`, instances.snapshot],
  ["POST", `${SELF}/instances/*:restart`, instances.restart],
  ["POST", `${SELF}/instances/*:migrate`, instances.migrate],
  ["POST", `${SELF}/instances/*/console`, instances.openConsole],
  ["POST", `${SELF}/volumes`, volumes.create],
  ["PATCH", `${SELF}/volumes/*`, volumes.change],
  ["DELETE", `${SELF}/volumes/*`, volumes.remove],
  ["POST", `${SELF}/volumes/*:attach`, volumes.attach],
  ["POST", `${SELF}/volumes/*:detach`, volumes.detach],
  ["POST", `${SELF}/volumes/*:replicate`, volumes.replicate],
  ["POST", `${SELF}/volumes/*/snapshots`, volumes.snapshot],
  ["POST", `${SELF}/volumes/*/snapshots/*:rollback`, volumes.rollBack],
  ["DELETE", `${SELF}/volumes/*/snapshots/*`, volumes.deleteSnapshot],
  ["POST", `${SELF}/pools`, volumes.createPool],
  ["POST", `${SELF}/pools/*:extend`, volumes.extendPool],
  ["DELETE", `${SELF}/pools/*`, volumes.deletePool],
  ["POST", `${SELF}/instances/*:clone`, repositories.clone],
  ["GET", `${SELF}/backup-repositories`, repositories.list],
  ["POST", `${SELF}/backup-repositories`, repositories.add],
  ["PATCH", `${SELF}/backup-repositories/*`, repositories.schedule],
  ["DELETE", `${SELF}/backup-repositories/*`, repositories.remove],
  ["POST", `${SELF}/backup-repositories/*:verify`, repositories.verify],
  ["GET", `${SELF}/backup-repositories/*/backups`, repositories.backups],
  ["POST", `${SELF}/backup-repositories/*/backups`, repositories.save],
  ["DELETE", `${SELF}/backup-repositories/*/backups/*`, repositories.deleteBackup],
  ["POST", `${SELF}/backup-repositories/*/backups/*:restore`, repositories.restore],
  ["GET", `${SELF}/operations`, work.listOperations],
  ["GET", `${SELF}/operations/*`, work.oneOperation],
  ["POST", `${SELF}/operations/*:retry`, work.retryOperation],
  ["POST", `${SELF}/operations/*:cancel`, work.cancelOperation],
  ["POST", `${SELF}/operations/*:confirm`, masters.confirm],
  ["GET", `${SELF}/backups`, backups.list],
  ["PATCH", `${SELF}/backups`, cluster.oneCluster],
  ["PUT", `${SELF}/address/balancer`, cluster.setBalancer],
  ["DELETE", `${SELF}/address/balancer`, cluster.setBalancer],
  ["PUT", `${SELF}/certificates/acme`, cluster.setAcme],
  ["DELETE", `${SELF}/certificates/acme`, cluster.setAcme],
  ["POST", `${SELF}/backups`, backups.save],
  ["GET", `${SELF}/certificates`, certificates.list],
  ["POST", `${SELF}/certificates:rotate`, certificates.rotate],
  ["GET", `${SELF}/firewall`, firewall.show],
  ["GET", `${SELF}/firewall/nodes`, firewall.nodes],
  ["GET", `${SELF}/events`, work.listEvents],
  ["DELETE", SELF, fleet.deleteSelf],
  // These come last because they also match the paths below `self`.
  ["PATCH", "/v1/clusters/*/*", elastic.changeCluster],
  ["DELETE", "/v1/clusters/*/*", fleet.letGo],
  ["POST", "/v1/clusters/*/*:simulate", elastic.simulate],
  ["GET", "/v1/clusters/*/*/domains", domains.list],
  ["POST", "/v1/clusters/*/*/domains", domains.add],
  ["DELETE", "/v1/clusters/*/*/domains/*", domains.remove],
  ["GET", "/v1/admins", access.listAdmins],
  ["POST", "/v1/admins", access.createAdmin],
  ["PATCH", "/v1/admins/*", access.changeAdmin],
  ["DELETE", "/v1/admins/*", access.deleteAdmin],
  ["POST", "/v1/admins/*:reset", access.resetAdmin],
  ["GET", "/v1/tokens", access.listTokens],
  ["POST", "/v1/tokens", access.createToken],
  ["DELETE", "/v1/tokens/*", access.deleteToken],
  ["GET", "/v1/audit", access.listAudit],
  ["POST", "/v1/session:password", access.changePassword],
];

const COMPILED = TABLE.map(([method, path, handler]) => ({
  method,
  pattern: new RegExp(`^${path.replaceAll("*", "([^/:]+)")}$`),
  handler,
}));

export function find(
  method: string,
  path: string,
): { handler: Handler; parts: string[] } | undefined {
  for (const route of COMPILED) {
    const match = route.method === method ? route.pattern.exec(path) : null;
    if (match !== null) {
      return { handler: route.handler, parts: match.slice(1).map(decodeURIComponent) };
    }
  }
  return undefined;
}
