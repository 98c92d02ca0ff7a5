import type { BodyOf } from "~/api/operations";
import type { Instance } from "~/api/types/instance";
import { parsePort } from "~/forms/inbound";
import { SIZE_ERROR, binary, parseSize } from "~/util/bytes";

/** The settings of an instance as a form holds them: text, under the API's names. */
export const NEW_SETTINGS = {
  name: "",
  image: "",
  flavor: "",
  cpuMillis: "",
  memoryBytes: "",
  diskBytes: "",
  ports: "",
  class: "keep",
  backendNetwork: "",
  keypair: "",
  sshKey: "",
  environment: "",
  restartPolicy: "",
  shutdownSeconds: "",
  bootOrder: "",
  bootDelaySeconds: "",
  firmware: "bios",
  cpuModel: "",
  bridges: "",
};

export type Settings = typeof NEW_SETTINGS;
export type Errors = Partial<Record<keyof Settings, string>>;

export function settingsOf(instance: Instance): Settings {
  const { guest } = instance;
  return {
    name: instance.name,
    image: instance.image,
    flavor: instance.flavor,
    cpuMillis: guest ? String(guest.cpuMillis / 1000) : "",
    memoryBytes: guest ? binary(guest.memoryBytes) : "",
    diskBytes: guest?.diskBytes ? binary(guest.diskBytes) : "",
    ports: instance.ports.map(({ outside, inside }) => `${outside}:${inside}`).join(", "),
    class: instance.class,
    backendNetwork: instance.backendNetwork,
    keypair: instance.keypair,
    sshKey: guest?.sshKey ?? "",
    environment: instance.environment.join("\n"),
    restartPolicy: guest?.restartPolicy ?? "",
    shutdownSeconds: String(guest?.shutdownSeconds || ""),
    bootOrder: String(guest?.bootOrder || ""),
    bootDelaySeconds: String(guest?.bootDelaySeconds || ""),
    firmware: guest?.machine?.firmware ?? "",
    cpuModel: guest?.machine?.cpuModel ?? "",
    bridges: guest?.machine?.bridges.join(", ") ?? "",
  };
}

/** Returns the API's value, or undefined for text that `error` describes. */
interface Parser<T = unknown> {
  parse(text: string): T | undefined;
  error: string;
}

const SIZE: Parser<number> = { parse: parseSize, error: SIZE_ERROR };
const COUNT: Parser<number> = {
  parse: (text) => (/^\d*$/.test(text) ? Number(text) : undefined),
  error: "A whole number.",
};

/** The settings that the API does not take as text. */
type Parsed = Record<
  "cpuMillis" | "memoryBytes" | "diskBytes" | "shutdownSeconds" | "bootOrder" | "bootDelaySeconds",
  number
> & { ports: Instance["ports"]; bridges: string[]; environment: Record<string, string | null> };

/** The settings that the form offers as a list of the API's values. */
type Chosen = Pick<BodyOf<"instances", "POST">, "class" | "firmware" | "restartPolicy">;

type Values = Parsed & Chosen;
type Request<S> = { [K in keyof S]: K extends keyof Values ? Values[K] : S[K] };

const PARSERS: { [K in keyof Settings]?: K extends keyof Parsed ? Parser<Parsed[K]> : never } = {
  cpuMillis: {
    parse: (text) => (Number(text) > 0 ? Math.round(Number(text) * 1000) : undefined),
    error: "A number such as 0.5 or 2.",
  },
  memoryBytes: SIZE,
  diskBytes: { ...SIZE, parse: (text) => (text === "0" ? 0 : parseSize(text)) },
  ports: { parse: parsePorts, error: "Pairs such as 8080:80, with numbers from 1 to 65535." },
  bridges: { parse: words, error: "" },
  shutdownSeconds: COUNT,
  bootOrder: COUNT,
  bootDelaySeconds: COUNT,
};

/** Left empty, these are not sent, so they keep their value or get the default. */
const OPTIONAL = new Set(["flavor", "cpuMillis", "memoryBytes", "diskBytes", "cpuModel"]);

/** Turns the given settings into a request; `variables` are the names that the instance has. */
export function requestOf<S extends Partial<Settings>>(
  settings: S,
  variables: readonly string[] = [],
): { body: Request<S>; errors: Errors } {
  const body: Record<string, unknown> = {};
  const errors: Errors = {};
  for (const [name, typed] of Object.entries(settings) as [keyof Settings, string][]) {
    const text = typed.trim();
    const parser = PARSERS[name];
    if (name === "environment") {
      body[name] = environmentPatch(text, variables);
    } else if (text !== "" || !OPTIONAL.has(name)) {
      body[name] = parser === undefined ? text : parser.parse(text);
      if (body[name] === undefined) {
        errors[name] = parser?.error;
      }
    }
  }
  return { body: body as Request<S>, errors };
}

/** Values are never shown: a known name alone keeps its value, and a missing one is removed. */
function environmentPatch(text: string, known: readonly string[]): Record<string, string | null> {
  const patch = new Map<string, string | null>(known.map((name) => [name, null]));
  for (const line of text.split("\n").filter((each) => each.trim() !== "")) {
    const [name = "", ...value] = line.split("=");
    if (value.length === 0 && known.includes(name.trim())) {
      patch.delete(name.trim());
    } else {
      patch.set(name.trim(), value.join("=").trimEnd());
    }
  }
  return Object.fromEntries(patch);
}

function parsePorts(text: string): Parsed["ports"] | undefined {
  const ports = words(text.replace(/\s*:\s*/g, ":")).map((pair) => {
    const [outside = "", ...inside] = pair.split(":");
    return { outside: parsePort(outside) ?? 0, inside: parsePort(inside.join(":")) ?? 0 };
  });
  return ports.every((port) => port.outside && port.inside) ? ports : undefined;
}

function words(text: string): string[] {
  return text.split(/[\s,]+/).filter(Boolean);
}
