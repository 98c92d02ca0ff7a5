import { type Cluster, idOf } from "../cluster.ts";

const NAMES = `
amelie.laurent anton.berg bilal.haddad carla.moretti chen.wei daniel.okafor
daria.kowalska elif.yilmaz emil.lindqvist eva.novak farid.rahimi felix.brandt
giulia.conti hana.svobodova hugo.marchand ines.pereira ivan.petrov jana.vesela
jonas.keller karim.benali katya.sokolova lars.nilsson leila.farahani liam.walsh
lucia.fernandez magnus.dahl maria.papadopoulou marek.zielinski mei.tanaka mina.park
nadia.el-amin nikolai.orlov olga.ivanova omar.said petra.horvat rafael.costa
sofia.rossi tomas.dvorak victor.hugosson yara.nassar`
  .trim()
  .split(/\s+/);

const DAY = 86_400_000;
const LIMITS = [50e9, 100e9, 100e9, 200e9, 500e9, 0];
const LIMITED = new Set(["farid.rahimi", "marek.zielinski"]);
const EXPIRED = new Set(["ivan.petrov", "omar.said"]);

/**
 * Adds 40 users: most are active, and some are near their limit, limited, expired or disabled.
 * Their latest traffic goes through that node, which must have an inbound.
 */
export async function addUsers(cluster: Cluster, node: string): Promise<void> {
  const users = NAMES.map((name, i) => ({
    name,
    enabled: name !== "lars.nilsson",
    dataLimitBytes: LIMITED.has(name) ? 100e9 : (LIMITS[i % LIMITS.length] ?? 0),
    expiresAt: expiryOf(name, i, cluster.now),
    note: name === "chen.wei" ? "Paid by invoice until June" : "",
  }));
  for (const user of users) {
    await cluster.api("POST", "users", user);
  }
  await cluster.advance(2000);
  await cluster.play(
    ...users.map(({ name, dataLimitBytes }, i) => {
      const percent = LIMITED.has(name) ? 100 : i % 7 === 3 ? 90 : (i * 37 + 11) % 70;
      return `used ${name} ${((dataLimitBytes || 300e9) / 100) * percent}`;
    }),
    ...users.map(({ name }) => `traffic ${name} 1000 at ${idOf(node)}`),
  );
}

/** Adds 2,400 users, which is more than the console streams. */
export async function addManyUsers(cluster: Cluster): Promise<void> {
  const users = Array.from({ length: 60 }, (_, i) =>
    NAMES.map((name) => ({ name: i === 0 ? name : `${name}.${i + 1}` })),
  );
  for (const items of users) {
    await cluster.api("POST", "users:bulk", { action: "create", items });
  }
}

function expiryOf(name: string, i: number, now: number): Date | null {
  if (EXPIRED.has(name)) {
    return new Date(now + 5000);
  }
  return i % 5 === 0 ? null : new Date(now + (10 + ((i * 53) % 170)) * DAY);
}
