/** Reads an environment variable set by the Java test that started the cluster. */
export function requireEnv(name: string): string {
  const value = process.env[name];
  if (value === undefined || value === "") {
    throw new Error(`${name} is not set: see ConsoleInBrowserTest, which starts this test.`);
  }
  return value;
}
