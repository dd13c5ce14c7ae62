import { ok } from 'node:assert';
import { Agent, request } from 'node:https';
import type { Application, Endpoint } from './application';
import { GrpcConnection } from './grpc-connection';

const KV = 'tribune.kv.v1.KV';
const SESSIONS = 'tribune.session.v1.Sessions';

export async function overGrpc(endpoint: Endpoint): Promise<Application> {
  const connection = new GrpcConnection(endpoint);
  const confirm = async (method: string, sent: object, field: string): Promise<void> =>
    ok((await connection.call<Record<string, unknown>>(method, sent))[field], method);
  const { id: session } = await connection.call<{ id: string }>(`${SESSIONS}/Create`, { ttlMs: 3_600_000 });
  return {
    read: (key) => confirm(`${KV}/Get`, { key }, 'entry'),
    write: (key, value) => confirm(`${KV}/Put`, { key, value }, 'written'),
    async lockAndUnlock(key) {
      await confirm(`${SESSIONS}/Lock`, { key, session }, 'acquired');
      await confirm(`${SESSIONS}/Unlock`, { key, session }, 'released');
    },
    watch: (prefix, received) => new GrpcConnection(endpoint).stream(`${KV}/Watch`, { prefix }, received),
    close: () => connection.close(),
  };
}

export async function overHttp({ port, ca, token }: Endpoint): Promise<Application> {
  const agent = new Agent({ keepAlive: true, ca });
  const target = { host: '127.0.0.1', port, agent, headers: { authorization: token } };
  const send = (method: string, path: string, body?: Buffer | string): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const sent = request({ ...target, method, path }, (response) => {
        let text = '';
        response.on('data', (chunk: Buffer) => (text += chunk.toString()));
        response.on('end', () =>
          response.statusCode === 200 ? resolve(JSON.parse(text)) : reject(new Error(`${path}: ${text}`)),
        );
      });
      sent.on('error', reject).end(body);
    });
  const { ID } = (await send('PUT', '/v1/session/create', '{"Node":"leased","TTL":"1h","Checks":[]}')) as {
    ID: string;
  };
  return {
    read: async (key) => ok(await send('GET', `/v1/kv/${key}`)),
    write: async (key, value) => ok(await send('PUT', `/v1/kv/${key}`, value)),
    async lockAndUnlock(key) {
      ok(await send('PUT', `/v1/kv/${key}?acquire=${ID}`));
      ok(await send('PUT', `/v1/kv/${key}?release=${ID}`));
    },
    watch(key, received) {
      const sent = request({ ...target, path: `/v1/watch?topic=kv:${key}` }, (response) =>
        response.on('data', received),
      ).end();
      return () => void sent.destroy();
    },
    close: () => agent.destroy(),
  };
}
