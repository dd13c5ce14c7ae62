import { PassThrough } from 'node:stream';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { eventually } from '@tribune/testkit';
import { serveLoopback, serveStreams, type Change } from '../src/assistant/server';
import { CliAgent } from './cli-agent';

const SECRET = '11111111-2222-3333-4444-555555555555';
const ACCESS = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${SECRET}" } }`;

let agent: CliAgent;
const clientWith = (token: string): HttpClient =>
  new HttpClient(readSettings({ 'http-addr': agent.address, token }, {}));
beforeAll(async () => {
  agent = await CliAgent.start(ACCESS, SECRET);
  const Check = { Name: 'disk', TTL: '1h', Status: 'critical', Notes: '' };
  await agent.put('/v1/agent/service/register', JSON.stringify({ Name: 'tools', AI: { Role: 'mcp-server' }, Check }));
  await agent.put('/v1/agent/service/register', JSON.stringify({ Name: 'web' }));
  await eventually(async () => (await agent.get('/v1/health/checks/tools')).includes('disk'));
  await eventually(async () => (await agent.get('/v1/catalog/services')).includes('web'));
});
afterAll(() => agent.stop());

/** An assistant that asks over HTTP. */
async function connected<T>(
  token: string,
  allowed: readonly Change[],
  use: (client: Client) => Promise<T>,
): Promise<T> {
  const service = await serveLoopback(0, clientWith(SECRET), allowed);
  const client = new Client({ name: 'test', version: '1' });
  const requestInit = { headers: { 'X-Consul-Token': token } };
  await client.connect(new StreamableHTTPClientTransport(new URL(service.url), { requestInit }));
  try {
    return await use(client);
  } finally {
    await client.close();
    await service.close();
  }
}

async function call(client: Client, name: string, given: Record<string, unknown> = {}): Promise<string> {
  const { content } = await client.callTool({ name, arguments: given });
  return (content as { text: string }[]).map(({ text }) => text).join('\n');
}

test('services are found by what they are for assistants, with the cause of their failure', async () => {
  const answer = await connected(SECRET, [], (client) => call(client, 'list_services', { role: 'mcp-server' }));
  expect(answer).toMatch(/^Services: 1$/m);
  expect(answer).toContain('"Name":"tools"');
  expect(answer).toContain('"Name":"disk"');
});

test('each request has the token of who asks', async () => {
  await connected('', [], async (client) => {
    expect(await call(client, 'list_services')).toBe('Services: 0');
    expect(await call(client, 'list_events')).toBe('Changes: 0');
  });
});

test('an assistant changes only what is allowed, and the history says that it was one', async () => {
  await connected(SECRET, [], async (client) => {
    const { tools } = await client.listTools();
    expect(tools.every(({ annotations }) => annotations?.readOnlyHint)).toBe(true);
    await expect(call(client, 'drain', { node: 'here', enable: true, reason: 'x' })).rejects.toThrow('not found');
  });
  await connected(SECRET, ['drain'], async (client) => {
    await call(client, 'drain', { node: 'here', service: 'web', enable: true, reason: 'new disk' });
    expect(await call(client, 'explain_health', { service: 'web' })).toContain('new disk');
    expect(await call(client, 'list_events', { subject: 'service/web' })).toContain('AI assistant: new disk');
  });
});

test('web pages are refused', async () => {
  const service = await serveLoopback(0, clientWith(SECRET), []);
  const asked = { method: 'POST', body: '{}', headers: { origin: 'https://example.com' } };
  expect((await fetch(service.url, asked)).status).toBe(403);
  await service.close();
});

test('a program that starts the command talks to it by its streams', async () => {
  const input = new PassThrough();
  const answers: string[] = [];
  const write = (chunk: string | Uint8Array): void => void answers.push(Buffer.from(chunk as Uint8Array).toString());
  const served = serveStreams({ input, write }, clientWith(SECRET), [], new AbortController().signal);
  const params = { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'test', version: '1' } };
  input.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'initialize', params })}\n`);
  await eventually(() => answers.length > 0);
  expect(JSON.parse(answers[0]!)).toMatchObject({ id: 1, result: { serverInfo: { name: 'tribune' } } });
  input.end();
  await served;
});

const line = (id, method, params) => `${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`;

test('requests are answered after the input has ended', async () => {
  const input = new PassThrough();
  let output = '';
  const params = { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'test', version: '1' } };
  input.end(line(1, 'initialize', params) + line(2, 'tools/call', { name: 'list_services', arguments: {} }));
  const write = (chunk) => void (output += Buffer.from(chunk).toString());
  await serveStreams({ input, write }, clientWith(SECRET), [], new AbortController().signal);
  expect(output).toContain('Services: 3');
});

test('a client that speaks only the revision 2026-07-28 is served', async () => {
  const service = await serveLoopback(0, clientWith(SECRET), []);
  const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode: { pin: '2026-07-28' } } });
  const requestInit = { headers: { 'X-Consul-Token': SECRET } };
  try {
    await client.connect(new StreamableHTTPClientTransport(new URL(service.url), { requestInit }));
    expect(await call(client, 'list_services')).toMatch(/^Services: 3$/m);
    const refused = await fetch(service.url);
    expect([refused.status, refused.headers.get('allow')]).toEqual([405, 'POST']);
  } finally {
    await client.close();
    await service.close();
  }
});
