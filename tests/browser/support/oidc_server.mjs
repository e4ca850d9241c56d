// oidc-provider on loopback, with one client. Any login name works.
//
//   oidc_server.mjs PACKAGES ADDRESS REDIRECT_URI CLIENT_SECRET
//
// The login "ann" has the address ann@example.com. "ann unverified" has not verified it, and
// "ann aud=other" gets a signed ID token with that claim replaced.
import { generateKeyPairSync, sign } from "node:crypto";
import { createRequire } from "node:module";
import { join } from "node:path";

const [packages, address, redirectUri, client_secret] = process.argv.slice(2);
const { Provider } = createRequire(join(packages, "package.json"))("oidc-provider");
const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });

const provider = new Provider(`http://${address}`, {
  clients: [{ client_id: "muster", client_secret, redirect_uris: [redirectUri] }],
  jwks: { keys: [privateKey.export({ format: "jwk" })] },
  claims: { email: ["email", "email_verified"] },
  pkce: { required: () => true },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({
      sub,
      email: `${sub.split(" ")[0]}@example.com`,
      email_verified: !sub.endsWith("unverified"),
    }),
  }),
});

async function logIn({ query, req, res }) {
  if (query.cancel) return provider.interactionResult(req, res, { error: "access_denied" });
  const grant = new provider.Grant({ accountId: query.login, clientId: "muster" });
  grant.addOIDCScope("openid email profile");
  const result = { login: { accountId: query.login }, consent: { grantId: await grant.save() } };
  return provider.interactionResult(req, res, result);
}

function withFault(token) {
  const [header, payload] = token.split(".");
  const claims = JSON.parse(Buffer.from(payload, "base64url"));
  const [, name, value] = claims.sub.match(/ (\w+)=(.*)/) ?? [];
  if (!name) return token;
  const changed = JSON.stringify({ ...claims, [name]: Number(value) || value });
  const signed = `${header}.${Buffer.from(changed).toString("base64url")}`;
  return `${signed}.${sign("sha256", Buffer.from(signed), privateKey).toString("base64url")}`;
}

provider.use(async (context, next) => {
  if (context.path === "/favicon.ico") {
    context.status = 204;
  } else if (!context.path.startsWith("/interaction/")) {
    await next();
    if (context.body?.id_token) context.body.id_token = withFault(context.body.id_token);
  } else if (context.querystring) {
    context.redirect(await logIn(context));
  } else {
    context.body = `<form><input name="login" aria-label="Login"><button>Log in</button>
      <button name="cancel" value="1">Cancel</button></form>`;
  }
});

const [host, port] = address.split(":");
provider.listen(port, host, () => console.log("listening"));
