import { apiPath } from "~/platform/api/paths";
import type { Token } from "~/platform/api/types/work";
import { removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { day } from "~/platform/util/time";
import { sentence } from "~/platform/util/words";
import { NewToken } from "./NewToken";

export const { List: Tokens, Item } = kindPages<Token>({
  noun: "API token",
  title: "API tokens",
  text: "For programs and for the command line on other machines.",
  empty: "No token yet. Make one for a program that calls the API.",
  path: "/settings/tokens",
  scope: "other",
  useList: () => useList(apiPath("/v1/tokens")),
  columns: [
    { name: "Role", of: (token) => sentence(token.role) },
    { name: "Limited to", of: limitsOf },
    { name: "Owner", of: (token) => token.owner || "–" },
    { name: "Created by", of: (token) => token.createdBy },
    { name: "Since", of: (token) => day(token.createdAt) },
    { name: "Expires", of: (token) => (token.expiresAt ? day(token.expiresAt) : "Never") },
  ],
  create: { label: "New token", form: NewToken },
  actions: [
    removeConfirmed(
      (id) => apiPath("/v1/tokens/{token}", id),
      "Programs that use it lose their access at once. This cannot be undone.",
      "Revoke",
      ({ name }) => `Token ${name} is revoked`,
    ),
  ],
});

function limitsOf({ verbs, kinds, project }: Token): string {
  const scope = [verbs.join(", "), kinds.join(", ")].filter(Boolean).join(": ");
  return [project && `Project ${project}`, scope].filter(Boolean).join("; ") || "–";
}
