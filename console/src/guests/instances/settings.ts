import type { Instance } from "~/platform/api/types/instance";
import { type Codec, SIZE, listOf } from "~/platform/forms/codecs";
import { parsePort } from "~/platform/forms/port";

/** An instance's settings under the names of its request. Variables and user data are secret. */
export function settingsOf(instance: Instance) {
  const { guest } = instance;
  return { ...instance, ...guest, ...guest?.machine, environment: {}, userData: "" };
}

/** A disk's size. 0 removes a container's limit, and an empty field changes nothing. */
export const DISK: typeof SIZE = {
  ...SIZE,
  parse: (text) => (text.trim() === "0" ? 0 : SIZE.parse(text)),
  format: (size) => SIZE.format(size || null),
};

/** Published ports as Docker writes them. TCP is the default. */
export const PORT_PAIRS: Codec<
  readonly { address?: string; outside: number; inside: number; protocol?: "tcp" | "udp" }[]
> = {
  format: (ports) =>
    ports
      .map(
        ({ address, outside, inside, protocol }) =>
          `${address ? `${address}:` : ""}${outside}:${inside}${protocol === "udp" ? "/udp" : ""}`,
      )
      .join(", "),
  parse: (text) =>
    listOf(", ")
      .parse(text.replace(/\s*:\s*/g, ":"))
      .map((pair) => {
        const parts = pair.replace(/\/(tcp|udp)$/, "").split(":");
        const address = parts[0]?.includes(".") ? parts.shift() : undefined;
        const [outside = "", ...inside] = parts;
        return {
          ...(address && { address }),
          outside: parsePort(outside) ?? NaN,
          inside: parsePort(inside.join(":")) ?? NaN,
          protocol: pair.endsWith("/udp") ? "udp" : "tcp",
        };
      }),
  error: "Pairs such as 8080:80, 53:53/udp or 127.0.0.1:5432:5432, with numbers from 1 to 65535.",
};
