/** A value that the Java test which started the cluster has put into the environment. */
export function told(name: string): string {
  const value = process.env[name];
  if (value === undefined || value === "") {
    throw new Error(`${name} is not set: see ConsoleInBrowserTest, which starts this test.`);
  }
  return value;
}
