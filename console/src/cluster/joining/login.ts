/** An SSH login: by password or by key, never both. */
export interface ServerLogin {
  host: string;
  port: number;
  user: string;
  password?: string | null;
  privateKey?: string | null;
  hostKey?: string;
}

/** Rebuilds an operation's SSH login with a newly entered secret, since secrets are not stored. */
export function loginAgain(
  parameters: Readonly<Record<string, string>>,
  secret: { password?: string | null; privateKey?: string | null },
): ServerLogin {
  const hostKey = parameters["hostKey"];
  return {
    host: parameters["host"] ?? "",
    port: Number(parameters["port"] ?? 22),
    user: parameters["user"] ?? "root",
    ...secret,
    ...(hostKey === undefined ? {} : { hostKey }),
  };
}
