import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AgentProcess, Child, eventually, freePort, TRIBUNE } from '@tribune/testkit';
import { NamespaceLinks } from '../../src/links/namespace-links';
import { envoyCommand } from '../../src/mesh/envoy';

const GATEWAY_PORT = 8443;
const DATACENTERS = ['dc1', 'dc2'] as const;

/** Network namespaces need root. */
const withRoot = process.getuid?.() === 0 ? describe : describe.skip;

/** Both servers have the same address, 127.0.0.1, where only their own mesh gateway reaches them. */
withRoot('two datacenters that nothing but mesh gateways connects', () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-federation-'));
  const servers: AgentProcess[] = [];
  const gateways: Child[] = [];
  let links: NamespaceLinks;

  const tls = (...words: string[]): Buffer =>
    execFileSync(process.execPath, [TRIBUNE, 'tls', ...words], { cwd: folder });
  const gatewayAt = (i: number): string => `${links.place(i).bind}:${GATEWAY_PORT}`;

  async function startServer(datacenter: string, i: number): Promise<AgentProcess> {
    const certificate = join(folder, `${datacenter}-server-consul-0`);
    const files = {
      ca_file: join(folder, 'consul-agent-ca.pem'),
      cert_file: `${certificate}.pem`,
      key_file: `${certificate}-key.pem`,
    };
    const verified = { verify_incoming: true, verify_outgoing: true, verify_server_hostname: true };
    const ports = await AgentProcess.choosePorts();
    const { bind, prefix } = links.place(i);
    const server = await AgentProcess.create(
      datacenter,
      {
        ...{ datacenter, primary_datacenter: 'dc1', server: true, bootstrap: true, client_addr: bind },
        connect: { enabled: true, enable_mesh_gateway_wan_federation: true },
        ...(i > 0 && { primary_gateways: [gatewayAt(0)] }),
        addresses: { grpc: '127.0.0.1' },
        retry_interval_wan: '1s',
        tls: { internal_rpc: { ...files, ...verified } },
        ports: { ...ports, grpc_tls: -1 },
      },
      ports,
      prefix,
    );
    servers.push(server);
    return server.start().ready();
  }

  async function startGateway(server: AgentProcess, i: number): Promise<void> {
    const own = ['-address', gatewayAt(i), '-wan-address', gatewayAt(i)];
    const flags = ['-gateway', 'mesh', '-register', '-service', 'mesh-gateway', ...own, '-expose-servers'];
    const argv = envoyCommand(flags, await freePort());
    const environment = { CONSUL_HTTP_ADDR: `${server.host}:${server.ports.http}` };
    gateways.push(new Child(`gateway of ${server.name}`, argv, environment, links.place(i).prefix));
  }

  const log = (): string =>
    [...servers.map((server) => server.process), ...gateways]
      .map(({ name, output }) => `${name}:\n${output.slice(-3_000)}`)
      .join('\n');

  beforeAll(async () => {
    links = new NamespaceLinks(DATACENTERS.length);
    tls('ca', 'create');
    for (const datacenter of DATACENTERS) tls('cert', 'create', '-server', '-dc', datacenter);
    await Promise.all(DATACENTERS.map(startServer));
    await Promise.all(servers.map((server) => startGateway(server, DATACENTERS.indexOf(server.name as 'dc1'))));
  });
  afterAll(async () => {
    await Promise.all(gateways.map((gateway) => gateway.stop()));
    await Promise.all(servers.map((server) => server.dispose()));
    await links.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it('find each other, and answer requests for each other', async () => {
    for (const server of servers) {
      await eventually(
        `both servers in the WAN pool of ${server.name}`,
        async () => {
          const members = await server.http.json<{ Name: string; Status: number }[]>('/v1/agent/members?wan=1');
          return members.filter(({ Status }) => Status === 1).length === 2;
        },
        { details: log },
      );
      for (const datacenter of DATACENTERS) {
        const isReached = () => server.http.json(`/v1/catalog/nodes?consistent&dc=${datacenter}`);
        await eventually(`${server.name} reaches ${datacenter}`, isReached, { details: log });
        expect(await server.http.put(`/v1/kv/${server.name}?dc=${datacenter}`, 'x')).toBe('true');
      }
    }
  });

  it('know the mesh gateways of each other', async () => {
    for (const server of servers)
      await eventually(
        `the gateways in ${server.name}`,
        async () => {
          const known = await server.http.json<object>('/v1/internal/federation-states/mesh-gateways');
          return Object.values(known).filter((gateways: readonly object[]) => gateways.length === 1).length === 2;
        },
        { details: log },
      );
  });
});
