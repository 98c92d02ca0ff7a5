// A real OpenID provider for tests, on loopback. Prints its issuer, and ends with its input.
// Arguments: the redirect URIs of its client "covey", whose secret is "the client's secret".
// Its login page believes whoever says "SUBJECT NAME GROUP...".
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { Provider } from "oidc-provider";

const server = createServer();
await once(server.listen(0, "127.0.0.1"), "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;
const users = new Map();
let forged = false;

function newKey(half) {
  const pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return { ...pair[half].export({ format: "jwk" }), kid: "only" };
}

const provider = new Provider(issuer, {
  clients: [
    {
      client_id: "covey",
      client_secret: "the client's secret",
      redirect_uris: process.argv.slice(2),
    },
  ],
  jwks: { keys: [newKey("privateKey")] },
  pkce: { required: () => true },
  claims: {
    profile: ["preferred_username"],
    email: ["email", "email_verified"],
    groups: ["groups", "_claim_names", "_claim_sources"],
  },
  // As some providers do; the standard puts these claims into the UserInfo only.
  conformIdTokenClaims: process.env.CLAIMS_IN_TOKEN === undefined,
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...users.get(sub) }) }),
});

async function logIn(request, response, user) {
  const [accountId, name, ...groups] = user.split(" ");
  // As Entra does for a user with over 200 groups.
  const elsewhere = {
    _claim_names: { groups: "directory" },
    _claim_sources: { directory: { endpoint: `${issuer}/groups` } },
  };
  const claims = groups.includes("too-many") ? elsewhere : { groups };
  users.set(accountId, {
    preferred_username: name,
    email: `${name}@example.org`,
    email_verified: !groups.includes("unverified"),
    ...claims,
  });
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  await provider.interactionFinished(request, response, result);
}

const standard = provider.callback();
server.on("request", (request, response) => {
  const { pathname, searchParams } = new URL(request.url, issuer);
  if (pathname === "/forge") {
    // Until the next such request, the published key is not the one that signs.
    forged = !forged;
    response.end();
  } else if (pathname === "/jwks" && forged) {
    response.end(JSON.stringify({ keys: [newKey("publicKey")] }));
  } else if (!pathname.startsWith("/interaction/")) {
    standard(request, response);
  } else if (searchParams.has("user")) {
    void logIn(request, response, searchParams.get("user"));
  } else {
    response.setHeader("Content-Type", "text/html");
    response.end('<form><input name="user" aria-label="User"></form>');
  }
});
process.stdin.on("end", () => process.exit()).resume();
console.log(issuer);
