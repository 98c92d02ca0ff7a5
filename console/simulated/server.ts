import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";

export interface Server {
  url: string;
  stop(): void;
}

/** Starts ConsoleTestServer from the compiled tests of `simulation`. Run it in `console`. */
export async function startServer(): Promise<Server> {
  const module = resolve("../simulation");
  const libraries = join(module, "target/test.classpath");
  if (!existsSync(libraries)) {
    throw new Error("The simulated cluster is not built. Run './dev test console' once.");
  }
  const home = process.env["JAVA_HOME"];
  const jit = resolve("../node/src/main/package/share/jit");
  const java = spawn(
    home ? join(home, "bin/java") : "java",
    [
      "@../tools/test/jvm.options",
      // Each login hashes a password.
      `@${jit}.options`,
      `-XX:CompilerDirectivesFile=${jit}.json`,
      "-ea",
      "-cp",
      `target/test-classes:${readFileSync(libraries, "utf8")}`,
      "dev.covey.simulation.console.ConsoleTestServer",
    ],
    { cwd: module, stdio: ["pipe", "pipe", "inherit"] },
  );
  for await (const line of createInterface(java.stdout)) {
    if (line.startsWith("port ")) {
      return { url: `http://127.0.0.1:${line.slice(5)}`, stop: () => java.stdin.end() };
    }
  }
  throw new Error("The simulated cluster did not start. Set JAVA_HOME to Java 25 or later.");
}
