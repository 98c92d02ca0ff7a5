import { told } from "./told";

/** The cluster's details, from environment variables set by the Java test that started it. */
export const cluster = {
  /** The console's URL. */
  url: told("COVEY_URL"),
  /** The password that `covey up` generated. */
  password: told("COVEY_PASSWORD"),
  /** The cluster's first node, master and worker. */
  master: told("COVEY_MASTER"),
  /** A TLS 1.3 site for inbounds. */
  site: told("COVEY_SITE"),
  /** A machine without Covey that accepts SSH logins. */
  server: {
    host: told("COVEY_SSH_HOST"),
    port: told("COVEY_SSH_PORT"),
    user: told("COVEY_SSH_USER"),
    password: told("COVEY_SSH_PASSWORD"),
    hostKey: told("COVEY_SSH_HOST_KEY"),
  },
};
