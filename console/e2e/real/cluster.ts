import { requireEnv } from "./environment";

/** The cluster's details, from environment variables set by the Java test that started it. */
export const cluster = {
  /** The console's URL. */
  url: requireEnv("COVEY_URL"),
  /** The password that `covey up` generated. */
  password: requireEnv("COVEY_PASSWORD"),
  /** The cluster's first node, master and worker. */
  master: requireEnv("COVEY_MASTER"),
  /** A TLS 1.3 site for inbounds. */
  site: requireEnv("COVEY_SITE"),
  /** A machine without Covey that accepts SSH logins. */
  server: {
    host: requireEnv("COVEY_SSH_HOST"),
    port: requireEnv("COVEY_SSH_PORT"),
    user: requireEnv("COVEY_SSH_USER"),
    password: requireEnv("COVEY_SSH_PASSWORD"),
    hostKey: requireEnv("COVEY_SSH_HOST_KEY"),
  },
};
