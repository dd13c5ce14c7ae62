import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { TestAuthority } from '@tribune/formats/testing';
import { silentLogger, TransportSecurity } from '@tribune/platform';
import { GrpcServer } from '@tribune/protocol';
import { grpcProbe } from './grpc/grpc-probe';
import { h2pingProbe } from './h2ping/h2ping-probe';
import { httpProbe } from './http/http-probe';
import type { AgentTls, Probe } from './probe';
import { tcpProbe } from './tcp/tcp-probe';

/** Services that accept only clients of their own authority. */
describe("checks with the agent's certificate", () => {
  const shared = { tlsSkipVerify: false, timeoutMs: 5_000 };
  let ca: TestAuthority;
  let security: TransportSecurity;
  const servers: Server[] = [];
  let grpc: GrpcServer;

  beforeAll(async () => {
    ca = await TestAuthority.create();
    const settings = await ca.settings('server.dc1.consul');
    security = new TransportSecurity('internal_rpc', { ...settings, verifyIncoming: true });
    grpc = new GrpcServer({ address: '127.0.0.1:0', security }, silentLogger);
    await grpc.start();
  });
  afterAll(async () => {
    for (const server of servers) server.close();
    await grpc.stop();
    ca.remove();
  });

  const listening = async (server: Server): Promise<string> => {
    servers.push(server);
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  };
  const kinds: Readonly<Record<string, (agentTls?: AgentTls, tlsServerName?: string) => Promise<Probe>>> = {
    http: async (agentTls, tlsServerName = '') => {
      const server = createHttpsServer(security.serverOptions(), (_request, response) => response.end('ok'));
      const rest = { method: '', header: {}, body: '', disableRedirects: false, outputBytesMax: 4096 };
      return httpProbe({ ...shared, ...rest, url: `https://${await listening(server)}/`, agentTls, tlsServerName });
    },
    h2ping: async (agentTls, tlsServerName = '') =>
      h2pingProbe({
        ...shared,
        target: await listening(createSecureServer(security.serverOptions()) as unknown as Server),
        useTls: true,
        agentTls,
        tlsServerName,
      }),
    grpc: async (agentTls, tlsServerName = '') =>
      grpcProbe({ ...shared, target: `127.0.0.1:${grpc.port}`, useTls: true, agentTls, tlsServerName }),
    tcp: async (agentTls, tlsServerName = '') => {
      const server = createHttpsServer(security.serverOptions());
      return tcpProbe({ ...shared, target: await listening(server), useTls: true, agentTls, tlsServerName });
    },
  };
  const statusOf = async (probe: Probe): Promise<string> => {
    const { status } = await probe.run(new AbortController().signal);
    probe.close?.();
    return status;
  };

  test.each(Object.keys(kinds))('%s is passing with it, and critical without', async (kind) => {
    expect(await statusOf(await kinds[kind]!(() => security.clientOptions()))).toBe('passing');
    expect(await statusOf(await kinds[kind]!())).toBe('critical');
  });

  test.each(Object.keys(kinds))('%s uses a changed certificate from the next run on', async (kind) => {
    let current: ReturnType<AgentTls> = {};
    const probe = await kinds[kind]!(() => current);
    const run = async (): Promise<string> => (await probe.run(new AbortController().signal)).status;
    expect(await run()).toBe('critical');
    current = security.clientOptions();
    expect(await run()).toBe('passing');
    probe.close?.();
  });

  test.each(Object.keys(kinds))('%s compares the certificate with a name or an IP address', async (kind) => {
    const look = async (name: string) => statusOf(await kinds[kind]!(() => security.clientOptions(), name));
    const names = ['server.dc1.consul', '127.0.0.1', 'other.example', '10.0.0.1'];
    expect(await Promise.all(names.map(look))).toEqual(['passing', 'passing', 'critical', 'critical']);
  });
});
