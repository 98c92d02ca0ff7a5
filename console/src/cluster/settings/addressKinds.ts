import type { Requests } from "~/platform/api/schema";
import type { StableAddress } from "~/platform/api/types/cluster";
import type { RequestName } from "~/platform/forms/request";

/** One field of a request, named as in the API. */
export interface AddressField<Name = string> {
  name: Name;
  label: string;
  placeholder?: string;
  hint?: string;
  optional?: boolean;
  type?: "password";
}

export type AddressKind =
  | KindOf<"SetVirtualIpRequest">
  | KindOf<"SetDnsNameRequest">
  | KindOf<"SetDnsZoneRequest">
  | KindOf<"SetBalancerAddressRequest">;

/** One way to reach the cluster whichever master is active. */
interface KindOf<N extends RequestName> {
  request: N;
  path: "virtual-ip" | "dns-name" | "dns-zone" | "balancer";
  name: string;
  text: string;
  fields: readonly AddressField<keyof Requests[N]>[];
  /** The saved values by field; undefined if it is not set. */
  saved(address: StableAddress): Readonly<Record<string, unknown>> | undefined;
}

export const ADDRESS_KINDS: readonly AddressKind[] = [
  {
    request: "SetVirtualIpRequest",
    path: "virtual-ip",
    name: "Virtual IP",
    text: "The active master holds this address. All masters must be on its network.",
    fields: [
      { name: "address", label: "Address", placeholder: "192.0.2.10/24" },
      { name: "interface", label: "Interface", placeholder: "eth0", optional: true },
    ],
    saved: (address) => address.virtualIp,
  },
  {
    request: "SetDnsNameRequest",
    path: "dns-name",
    name: "DNS name",
    text: "Covey keeps this name pointed at the masters with dynamic updates (RFC 2136).",
    fields: [
      { name: "name", label: "Name", placeholder: "covey.example.org" },
      { name: "server", label: "DNS server", placeholder: "ns1.example.org" },
      { name: "keyName", label: "TSIG key name" },
      { name: "secret", label: "TSIG secret", hint: "In base64.", type: "password" },
      { name: "algorithm", label: "Algorithm", placeholder: "hmac-sha256", optional: true },
    ],
    saved: (address) => address.dnsName,
  },
  {
    request: "SetDnsZoneRequest",
    path: "dns-zone",
    name: "DNS zone",
    text: "Every master serves this zone. Delegate it to them in its parent zone.",
    fields: [
      { name: "name", label: "Zone", placeholder: "covey.example.org" },
      { name: "port", label: "Port", placeholder: "53", optional: true },
    ],
    saved: (address) => address.dnsZone,
  },
  {
    request: "SetBalancerAddressRequest",
    path: "balancer",
    name: "Load balancer",
    text: "Your own load balancer, which passes TCP to the masters' HTTPS port.",
    fields: [{ name: "address", label: "Address", placeholder: "lb.example.org:8443" }],
    saved: ({ balancer }) => (balancer === undefined ? undefined : { address: balancer }),
  },
];
