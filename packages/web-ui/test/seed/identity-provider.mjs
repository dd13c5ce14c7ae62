// `node identity-provider.mjs <port> <address of the UI's callback>`: a certified provider of OpenID Connect on loopback. Its pages
// are our own, because the built-in ones load a font from another host.
import { generateKeyPairSync } from 'node:crypto';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, callback] = process.argv.slice(2);
const TEAMS = { ann: 'shop', bob: 'none' };
const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });

const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: 'ui', client_secret: 'hush', redirect_uris: [callback] }],
  jwks: { keys: [privateKey.export({ format: 'jwk' })] },
  cookies: { keys: ['only for tests'] },
  claims: { openid: ['sub', 'team'] },
  pkce: { required: () => true },
  ttl: Object.fromEntries(['AccessToken', 'Grant', 'IdToken', 'Interaction', 'Session'].map((name) => [name, 3_600])),
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, team: TEAMS[sub] }) }),
  renderError: (context, out) => void (context.body = JSON.stringify(out)),
  features: {
    devInteractions: { enabled: false },
    rpInitiatedLogout: {
      logoutSource: (context, form) =>
        void (context.body = `<!doctype html>${form}<button form="op.logoutForm" name="logout" value="yes">Log out</button>`),
      postLogoutSuccessSource: (context) => void (context.body = '<!doctype html>Logged out'),
    },
  },
});

/** The login page has a link for each user, and one that refuses. */
async function interact(request, response) {
  const user = new URL(request.url, provider.issuer).searchParams.get('as');
  if (user === null) {
    const links = [...Object.keys(TEAMS), 'nobody'].map((name) => `<a href="?as=${name}">${name}</a>`);
    return response.writeHead(200, { 'Content-Type': 'text/html' }).end(links.join(' '));
  }
  if (!TEAMS[user]) return provider.interactionFinished(request, response, { error: 'access_denied' });
  const grant = new provider.Grant({ accountId: user, clientId: 'ui' });
  grant.addOIDCScope('openid');
  const result = { login: { accountId: user }, consent: { grantId: await grant.save() } };
  return provider.interactionFinished(request, response, result);
}

const serve = provider.callback();
createServer(
  (request, response) => void (request.url.startsWith('/interaction/') ? interact : serve)(request, response),
).listen(Number(port), '127.0.0.1', () => console.log('ready'));
