import { createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { status } from '@grpc/grpc-js';
import { proxyVariables } from '@tribune/testkit';
import { connectGrpc } from './connect';

beforeAll(async () => void jest.replaceProperty(process, 'env', { ...process.env, ...(await proxyVariables()) }));
afterAll(() => void jest.restoreAllMocks());

/** Returns the status codes of a write and a read at a server that treats each call like this. */
async function codesAt(treat: (stream: ServerHttp2Stream) => void): Promise<readonly unknown[]> {
  const server = createServer().on('stream', (stream) => treat(stream.on('error', () => undefined)));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const grpc = connectGrpc({ address: `127.0.0.1:${(server.address() as AddressInfo).port}` });
  const codeOf = ({ code }: { readonly code: unknown }): unknown => code;
  const codes = await Promise.all([grpc.kv.put({ key: 'a' }).catch(codeOf), grpc.kv.get({ key: 'a' }).catch(codeOf)]);
  grpc.close();
  server.close();
  return codes;
}

test.each([
  ['the agent', { 'tribune-answered': '1' }, status.UNAVAILABLE],
  ['anything between', {}, status.UNKNOWN],
])('UNAVAILABLE from %s gives a write the right code', async (_source, trailers, code) => {
  const headers = { 'content-type': 'application/grpc', 'grpc-status': status.UNAVAILABLE, ...trailers };
  expect(await codesAt((stream) => stream.respond(headers, { endStream: true }))).toEqual([code, status.UNAVAILABLE]);
});
