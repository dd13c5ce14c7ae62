import { randomBytes } from 'node:crypto';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { timeLimit } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { withContext } from '../../errors/command-error';
import { printJson } from '../../json/exact-json';
import type { Terminal } from '../../terminal/terminal';
import { CallbackListener, type Callback } from './callback-listener';
import type { Login, LoginToken } from './login';

/** Long enough to find a second factor. */
const WAIT_MS = 5 * 60_000;

/**
 * A login in the browser: the agent gives the address of the provider's page, the provider sends the browser back to
 * this computer with a code, and the agent exchanges that for a token. The nonce proves that both requests are ours, so
 * that the code is worth nothing to those who see the address in the list of processes.
 */
export function browserLogin(
  client: HttpClient,
  { method, meta }: Login,
  { address, terminal }: { readonly address: string; readonly terminal: Terminal },
): Promise<LoginToken> {
  return withContext('Error logging in', async () => {
    const listener = await CallbackListener.start(address);
    try {
      const ClientNonce = randomBytes(32).toString('hex');
      const start = { AuthMethod: method, RedirectURI: listener.redirectUri, ClientNonce, Meta: meta };
      const { url, state } = await pageFor(client, start);
      terminal.print(`Complete the login in the browser. If it does not open, go to:\n\n    ${url}\n`);
      const callback = received(listener, state, terminal);
      terminal.openPage(url);
      const { code, answer } = await callback;
      const body = printJson({ AuthMethod: method, State: state, Code: code, ClientNonce });
      return await exchange(client, body, answer);
    } finally {
      await listener.stop();
    }
  });
}

async function pageFor(client: HttpClient, start: Parameters<typeof printJson>[0]) {
  const { AuthURL } = await client.ask('POST /v1/acl/oidc/auth-url', {}, { body: printJson(start) });
  const page = URL.canParse(AuthURL) ? new URL(AuthURL) : undefined;
  const state = page?.searchParams.get('state');
  if (!page || !/^https?:$/.test(page.protocol) || !state) throw new Error('the agent sent no address of a login page');
  return { url: page.href, state };
}

async function received(listener: CallbackListener, state: string, terminal: Terminal): Promise<Callback> {
  const { signal, end } = timeLimit(terminal.interrupted(), WAIT_MS);
  try {
    return await listener.receive(state, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
    throw new Error(terminal.interrupted().aborted ? 'interrupted' : 'no answer from the browser within 5 minutes');
  } finally {
    end();
  }
}

async function exchange(client: HttpClient, body: string, answer: Callback['answer']): Promise<LoginToken> {
  try {
    const token = await client.ask('POST /v1/acl/oidc/callback', {}, { body });
    answer('You are logged in. You can close this page.');
    return token;
  } catch (error) {
    answer(`The login failed: ${messageOf(error)}`);
    throw error;
  }
}
