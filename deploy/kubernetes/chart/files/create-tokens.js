// Creates the agents' tokens with the secrets that the agents already have. It leaves existing tokens and policies as they are.
const { readFileSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');

const TIMEOUT_MS = 15_000;
const RETRY_MS = 2_000;
const POLICY = { Name: 'agents', Rules: 'node_prefix "" { policy = "write" } service_prefix "" { policy = "read" }' };

const secretIn = (file) => readFileSync(`/tribune/secrets/${file}`, 'utf8').trim();

/** Resolves with false if a read finds no such token or policy. Each request may reach another server. */
async function send(path, token, body) {
  const response = await fetch(`${process.env.API}/v1/acl/${path}`, {
    method: body ? 'PUT' : 'GET',
    headers: { 'X-Consul-Token': token, Connection: 'close' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const text = await response.text();
  if (response.ok || (!body && [403, 404].includes(response.status))) return response.ok;
  throw new Error(`${path}: ${response.status} ${text}`);
}

async function createTokens() {
  const management = secretIn('management.token');
  const { agent, dns } = JSON.parse(secretIn('tokens.json')).acl.tokens;
  if (!(await send('token/self', agent))) {
    if (!(await send(`policy/name/${POLICY.Name}`, management))) await send('policy', management, POLICY);
    await send('token', management, { SecretID: agent, Description: 'Agents', Policies: [{ Name: POLICY.Name }] });
  }
  if (!(await send('token/self', dns)))
    await send('token', management, { SecretID: dns, Description: 'DNS', TemplatedPolicies: [{ TemplateName: 'builtin/dns' }] });
}

async function main() {
  for (;;) {
    try {
      await createTokens();
      return console.log('The tokens exist.');
    } catch (error) {
      console.error(`Cannot create the tokens yet: ${error.cause?.code ?? error.message}`);
      await sleep(RETRY_MS);
    }
  }
}

void main();
