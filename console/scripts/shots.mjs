// Takes pictures of every page: node scripts/shots.mjs [--base URL] [--out DIR] [--only A,B]
// [--size wide,phone] [--theme light,dark] [--node NAME] [--inbound NAME] [--as FILE]
// By default against `SEED=busy npm run preview`; with COVEY_DEMO_LINK set, against `covey demo`.
// For people to look at, and for the docs (`./dev screenshots`).
import { mkdir } from "node:fs/promises";
import { parseArgs } from "node:util";
import { chromium } from "@playwright/test";

const demoLink = process.env.COVEY_DEMO_LINK;
const { values: options } = parseArgs({
  options: {
    base: { type: "string", default: demoLink ?? "http://localhost:4173" },
    out: { type: "string", default: "target/shots" },
    only: { type: "string" },
    user: { type: "string", default: "admin" },
    password: { type: "string", default: "partridge-42" },
    theme: { type: "string" },
    size: { type: "string" },
    as: { type: "string" },
    node: { type: "string", default: "fra-2" },
    inbound: { type: "string", default: "Warsaw" },
  },
});

const PAGES = [
  ["fleet", "/"],
  ["map", "/clusters/self"],
  ["map-node", "/clusters/self", { inspect: options.node }],
  ["map-inbound", "/clusters/self", { inspect: options.inbound }],
  ["map-list", "/clusters/self?view=list"],
  ["servers", "/clusters/self/servers"],
  ["server", `/clusters/self/servers/${options.node}`],
  ["inbound", `/clusters/self/inbounds/${options.inbound}`],
  ["inbounds", "/clusters/self/inbounds"],
  ["routes", "/clusters/self/routes"],
  ["users", "/clusters/self/users"],
  ["user", "/clusters/self/users/chen.wei"],
  ["instances", "/clusters/self/instances"],
  ["instance", "/clusters/self/instances/database"], // with SEED=guests
  ["clusters", "/elastic"],
  ["cluster", "/elastic/shop?period=10m"], // with SEED=elastic
  ["cluster-logs", "/elastic/shop?tab=logs"], // with SEED=elastic
  ["project", "/projects/wiki"], // with ./dev screenshots
  ["volumes", "/clusters/self/volumes"],
  ["volume", "/clusters/self/volumes/database-root"], // with SEED=guests
  ["backups", "/clusters/self/backups"], // with SEED=guests
  ["images", "/clusters/self/images"],
  ["flavors", "/clusters/self/flavors"],
  ["networks", "/clusters/self/networks"],
  ["secrets", "/clusters/self/secrets"],
  ["plans", "/clusters/self/plans"],
  ["panels", "/clusters/self/panels"],
  ["firewall", "/clusters/self/firewall"],
  ["files", "/clusters/self/files"],
  ["operations", "/clusters/self/operations"],
  ["notifications", "/clusters/self/notifications"],
  ["trash", "/clusters/self/trash"],
  ["settings", "/settings"],
  ["settings-cluster", "/settings/cluster"],
  ["settings-subscriptions", "/settings/subscriptions"],
  ["settings-alerts", "/settings/alerts"],
  ["settings-admins", "/settings/administrators"],
  ["settings-tokens", "/settings/tokens"],
  ["settings-join-strings", "/settings/join-strings"],
  ["settings-certificates", "/settings/certificates"],
  ["settings-clouds", "/settings/clouds"],
  ["settings-upgrade", "/settings/upgrade"],
  ["settings-audit", "/settings/audit"],
  ["new-elastic", "/?dialog=new-elastic"],
  ["connect", "/clusters/self?dialog=connect"],
  ["join", "/clusters/self?dialog=join"],
  ["new-inbound", "/clusters/self?dialog=new-inbound"],
  ["new-instance", "/clusters/self/instances?dialog=new-instance"],
  ["new-user", "/clusters/self/users?dialog=new-user"],
];

const SIZES = { wide: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };

await mkdir(options.out, { recursive: true });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-gpu", "--disable-quic", "--disable-background-networking"],
});
try {
  for (const size of options.size?.split(",") ?? Object.keys(SIZES)) {
    for (const colorScheme of options.theme?.split(",") ?? ["light", "dark"]) {
      await shoot(size, SIZES[size], colorScheme);
    }
  }
} finally {
  await browser.close();
}

async function shoot(size, viewport, colorScheme) {
  const context = await browser.newContext({
    baseURL: options.base,
    viewport,
    colorScheme,
    reducedMotion: "reduce",
    hasTouch: size === "phone",
    ignoreHTTPSErrors: true,
  });
  const page = await context.newPage();
  page.on("pageerror", (error) => console.error("page error:", error.message));
  page.on("console", (m) => {
    if (m.type() === "error") {
      console.error("console:", m.text(), m.location().url);
    }
  });
  await page.goto(demoLink ?? "/");
  if (demoLink === undefined) {
    await page.getByLabel("Password").waitFor();
    await save(page, "login", size, colorScheme);
    await page.getByLabel("Administrator").fill(options.user);
    await page.getByLabel("Password").fill(options.password);
    await page.getByRole("button", { name: "Log in" }).click();
  }
  await page.getByTitle("Changes are shown as they happen.").waitFor();
  for (const [name, path, extra] of PAGES) {
    if (options.only === undefined || options.only.split(",").includes(name)) {
      await visit(page, path, extra);
      await save(page, name, size, colorScheme);
    }
  }
  await context.close();
}

async function visit(page, path, extra) {
  await page.goto(path);
  await page.getByTitle("Changes are shown as they happen.").waitFor();
  // The map draws its small charts from what arrives while it is open.
  await page.waitForTimeout(demoLink === undefined ? 900 : 20_000);
  if (extra?.inspect) {
    const card = page.getByRole("button", { name: extra.inspect, exact: true }).first();
    await card.focus();
    await page.keyboard.press("Enter");
    await page.waitForTimeout(500);
  }
}

async function save(page, name, size, colorScheme) {
  if (options.only === undefined || options.only.split(",").includes(name)) {
    const path = options.as ?? `${options.out}/${name}-${size}-${colorScheme}.png`;
    await page.screenshot({ path });
  }
}
