// The provider of tests/support/services/strict_provider.py. Arguments: port, client, secret, redirect URI, user.
// It shows no pages: those of the package load fonts from another host.
import { createServer } from "node:http";
import { Provider } from "oidc-provider";

const [port, client_id, client_secret, redirect_uri, user] = process.argv.slice(1);
const provider = new Provider(`http://localhost:${port}`, {
  clients: [{ client_id, client_secret, redirect_uris: [redirect_uri] }],
  claims: { openid: ["sub", "groups"] },
  conformIdTokenClaims: false,
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, groups: ["sre"] }) }),
  renderError(context, error) {
    context.type = "text";
    context.body = `${error.error}: ${error.error_description}`;
  },
  interactions: { url: () => "/log-in" },
  async loadExistingGrant({ oidc }) {
    const grant = new provider.Grant({ clientId: client_id, accountId: oidc.session.accountId });
    grant.addOIDCScope("openid");
    await grant.save();
    return grant;
  },
});
const answer = provider.callback();
createServer((request, response) =>
  request.url === "/log-in"
    ? provider.interactionFinished(request, response, { login: { accountId: user } })
    : answer(request, response),
).listen(Number(port), "127.0.0.1", () => console.log("ready"));
// It ends with the test, whatever programs are between them.
process.stdin.on("end", () => process.exit()).resume();
