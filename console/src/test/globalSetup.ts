import type { TestProject } from "vitest/node";
import { startServer } from "../../simulated/server";

declare module "vitest" {
  interface ProvidedContext {
    /** The URL of the server of all simulated clusters. */
    server: string;
  }
}

export default async function setup(project: TestProject): Promise<() => void> {
  const server = await startServer();
  project.provide("server", server.url);
  return server.stop;
}
