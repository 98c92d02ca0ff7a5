import { request } from "node:http";
import type { Connect, Plugin } from "vite";
import { Cluster } from "./cluster.ts";
import { SEEDS, type SeedName } from "./seeds/index.ts";
import { startServer } from "./server.ts";

/**
 * Serves the API of simulated clusters beside the console. A request without the cookie
 * `covey_cluster` goes to a shared cluster with the seed that the variable SEED names.
 */
export function simulatedApi(): Plugin {
  const configure = async ({ middlewares }: { middlewares: Connect.Server }) => {
    middlewares.use(proxyTo((await startServer()).url));
  };
  return { name: "simulated-api", configureServer: configure, configurePreviewServer: configure };
}

function proxyTo(server: string): Connect.NextHandleFunction {
  let shared: Promise<Cluster> | undefined;
  const withCluster = async (cookie: string) =>
    cookie.includes("covey_cluster=")
      ? cookie
      : `covey_cluster=${(await (shared ??= createShared(server))).name}; ${cookie}`;

  return (req, res, next) => {
    const given = req.headers.cookie ?? "";
    if (!/^\/(v1|sub|test)\//.test(req.url ?? "")) {
      next();
      return;
    }
    const forward = (cookie: string) => {
      const options = { method: req.method, headers: { ...req.headers, cookie }, agent: false };
      const forwarded = request(server + req.url, options, (answer) => {
        res.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
        answer.on("error", () => res.destroy()).pipe(res);
      });
      req.pipe(forwarded.on("error", () => res.destroy()));
      res.on("close", () => forwarded.destroy());
    };
    withCluster(given).then(forward, next);
  };
}

async function createShared(server: string): Promise<Cluster> {
  const name = process.env["SEED"] ?? "usual";
  if (!(name in SEEDS)) {
    throw new Error(`There is no seed ${name}. Set SEED to one of ${Object.keys(SEEDS)}.`);
  }
  const cluster = await Cluster.create(server, SEEDS[name as SeedName]);
  await cluster.pace(true);
  return cluster;
}
