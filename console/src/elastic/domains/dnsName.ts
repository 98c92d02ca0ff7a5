import { type Codec, VERBATIM } from "~/platform/forms/codecs";

/** The name in what somebody typed or pasted: "https://Shop.example.org/" → "shop.example.org". */
export function dnsNameOf(typed: string): string {
  const bare = typed.trim().replaceAll(/^https?:\/\/|\.?\/?$/gi, "");
  return bare.replace(/^[^/]*/, (host) => host.toLowerCase());
}

export const DNS_NAME: Codec<string> = { ...VERBATIM, parse: dnsNameOf };
