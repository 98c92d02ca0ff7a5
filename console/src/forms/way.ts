import type { Inbound } from "~/api/types/vpn";
import { changed } from "./useFields";

export type Way = Pick<Inbound, "protocol" | "transport" | "security">;

export const DEFAULT_WAY = "VLESS + Reality";

const REALITY: Way = { protocol: "vless", transport: "tcp", security: "reality" };

/** The ways that the console offers. The API also takes legacy ones. */
const WAYS: Readonly<Record<string, [Way, string]>> = {
  [DEFAULT_WAY]: [REALITY, "Needs no domain"],
  "VLESS + gRPC + Reality": [{ ...REALITY, transport: "grpc" }, "Few connections"],
  "VLESS + XHTTP + Reality": [{ ...REALITY, transport: "xhttp" }, "Only apps with Xray"],
  "VLESS + WebSocket + TLS": [{ ...REALITY, transport: "ws", security: "tls" }, "For a CDN"],
  "VLESS + gRPC + TLS": [{ ...REALITY, transport: "grpc", security: "tls" }, "Few connections"],
  "VLESS + XHTTP + TLS": [
    { ...REALITY, transport: "xhttp", security: "tls" },
    "Only apps with Xray",
  ],
  "Trojan + TLS": [{ ...REALITY, protocol: "trojan", security: "tls" }, "Needs a domain"],
  "Shadowsocks 2022": [
    { ...REALITY, protocol: "shadowsocks", security: "none" },
    "Its own TCP and UDP port",
  ],
};

export const WAY_CHOICES = Object.entries(WAYS).map(([label, [, hint]]) => ({
  value: label,
  label,
  hint,
}));

export function wayOf(label: string): Way {
  return WAYS[label]?.[0] ?? REALITY;
}

/** The form's fields for an inbound's way, or for a new inbound. */
export function wayValues(item?: Inbound) {
  return {
    serverNames: item?.serverNames.join(", ") ?? "",
    advertise: item?.advertise.join(", ") ?? "",
    path: item?.path ?? "",
    selfSigned: item?.selfSigned ?? false,
    fallback: item?.fallback ?? false,
    enabled: item?.enabled ?? true,
    certificate: "",
    key: "",
  };
}

export type WayValues = ReturnType<typeof wayValues>;

export const WAY_FIELDS = ["serverNames", "advertise", "path", "certificate", "key"];

/** The settings that differ, as the API takes them. */
export function wayChanges(before: WayValues, next: WayValues) {
  return changed(settings(before), settings(next));
}

function settings(values: WayValues) {
  return { ...values, serverNames: words(values.serverNames), advertise: words(values.advertise) };
}

function words(text: string): string[] {
  return text.split(/[\s,]+/).filter(Boolean);
}
