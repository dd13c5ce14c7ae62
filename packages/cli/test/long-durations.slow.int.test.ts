/** Sets every duration of the configuration and the commands to 30 days and to 10 years, which Node's timers cannot hold. */
import { createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { agentFields, leavesOf } from '@tribune/config';
import { TestAuthority } from '@tribune/formats/testing';
import { AgentProcess, Child, eventually, freePort, TRIBUNE } from '@tribune/testkit';
import { commands, manualOf, type Group } from '../src/commands/tree';

const TOKEN = 'root';
/** Node prints this for every timer that overflows, also in its own sockets and in libraries. */
const OVERFLOW = /Timeout\w+Warning|RangeError/;

/** Returns the commands that take durations, with those flags. The flags of `agent` are keys of the configuration. */
function durationFlags(table: Group['commands'], prefix = ''): [command: string, flags: string[]][] {
  return Object.entries(table).flatMap(([word, node]): [string, string[]][] => {
    if (node.kind === 'group') return durationFlags(node.commands, `${prefix}${word} `);
    if (prefix + word === 'agent') return [];
    const flags = Object.entries(manualOf(node).flags).filter(
      ([, { placeholder = 'int', help }]) =>
        placeholder !== 'int' && /duration|\b\d+(ms|[smhd])\b/.test(`${placeholder} ${help}`),
    );
    return flags.length > 0 ? [[prefix + word, flags.map(([name]) => name)]] : [];
  });
}

/** Each command has its further arguments, and what it prints once it has used or rejected its durations. */
const SAMPLES: Readonly<Record<string, readonly [rest: string, prints: RegExp]>> = {
  'acl auth-method create': ['-name=other -type=jwt -config=@FOLDER/method.json', /MaxTokenTTL/],
  'acl auth-method update': ['-name=ci', /MaxTokenTTL/],
  'acl token create': ['-service-identity=web', /Expiration/],
  'acl token list': ['-format=json', /\[\]/],
  'catalog drain': ['-enable -node=server', /Success/],
  'cluster invite create': ['', /only a cluster that was founded/],
  'connect envoy': ['-gateway=mesh -register -bootstrap -address=127.0.0.1:PORT -grpc-addr=127.0.0.1:PORT', /"admin"/],
  'connect proxy': ['-service=web -pprof-addr=127.0.0.1:PORT', /ready to serve/],
  debug: ['-capture=metrics -output=FOLDER/debug', /Beginning capture/],
  events: ['-subject=key/color', /color/],
  exec: ['-verbose true', /Uploaded/],
  'health history': ['consul', /span/],
  'kv get': ['color', /history|No key/],
  'kv propose': ['-first=10% color red', /kv (release|withdraw) color|up to 30d/],
  'lease register': ['-name=job -address=127.0.0.1 -port=PORT -check-http=/', /TTL/],
  'lease release': ['-lease=none job', /24h/],
  lock: ['job echo locked', /locked/],
  'operator autopilot set-config': ['', /updated/],
  'snapshot agent': ['-local-path=FOLDER/backups -lock-key=own -service=own', /Saved snapshot/],
  status: ['', /Leader/],
  'troubleshoot dns-gateway': ['-dns-addr=DNS', /dnscheck-/],
};

/** Returns a configuration with all durations of the schema, and those inside the blocks that it does not describe. */
function settingsWith(long: string, folder: string, address: string): Record<string, any> {
  const timed = { interval: long, timeout: long, start_period: long, deregister_critical_service_after: long };
  const probes = [{ http: `http://${address}` }, ...['tcp', 'udp', 'grpc'].map((kind) => ({ [kind]: address }))];
  const handler = { path: `http://${address}`, timeout: long };
  const settings: Record<string, any> = {
    acl: { enabled: true, default_policy: 'deny', tokens: { initial_management: TOKEN, default: TOKEN } },
    audit: {
      enabled: true,
      sink: { file: { path: join(folder, `audit-${address.split(':')[1]}.json`), rotate_duration: long } },
    },
    log_file: join(folder, `agent-${address.split(':')[1]}.log`),
    dns_config: { service_ttl: { '*': long } },
    services: [{ name: 'web', checks: [{ ttl: long }, ...probes.map((probe) => ({ ...probe, ...timed }))] }],
    watches: [{ type: 'key', key: 'color', handler_type: 'http', http_handler_config: handler }],
  };
  for (const { path, leaf } of leavesOf(agentFields))
    if (leaf.expects === 'duration')
      path.slice(0, -1).reduce((at, key) => (at[key] ??= {}), settings)[path.at(-1)!] = long;
  return settings;
}

describe.each(['720h', '87600h'])('durations of %s', (long) => {
  const agents: AgentProcess[] = [];
  const children: Child[] = [];
  let authority: TestAuthority;
  let server: AgentProcess;
  let client: AgentProcess;
  let httpsPort: number;

  async function startAgent(name: string, own: object): Promise<AgentProcess> {
    const ports = {
      ...(await AgentProcess.choosePorts()),
      grpc_tls: await freePort(),
      https: (httpsPort = await freePort()),
    };
    const { caFile, certFile, keyFile } = await authority.settings(`${name}.dc1.consul`);
    const tls = { defaults: { ca_file: caFile, cert_file: certFile, key_file: keyFile, verify_outgoing: true } };
    const settings = settingsWith(long, authority.folder, `127.0.0.1:${ports.http}`);
    const agent = await AgentProcess.create(name, { ...settings, tls, ...own }, ports);
    agents.push(agent);
    agent.start();
    // An agent would repeat a failed join only after `retry_interval`.
    if (server)
      await eventually('a join', () => server.http.put(`/v1/agent/join/127.0.0.1:${ports.serf_lan}`).then(() => true));
    await agent.ready();
    return agent.accepts(TOKEN);
  }

  beforeAll(async () => {
    authority = await TestAuthority.create();
    server = await startAgent('server', {
      server: true,
      bootstrap: true,
      // Only the client agent gets these: a server rejects the first, and would allow no lock with the second.
      advertise_reconnect_timeout: undefined,
      session_ttl_min: undefined,
      // A leaf may last a year, and its issuer must last three times as long.
      connect: {
        enabled: true,
        ca_config: { leaf_cert_ttl: '720h', intermediate_cert_ttl: '87600h', root_cert_ttl: '87600h' },
      },
      snapshot_agent: { snapshot: { interval: long, deregister_after: long } },
    });
    client = await startAgent('client', { retry_join: [`127.0.0.1:${await freePort()}`] });
    const key = createPublicKey(authority.issuer.privateKey).export({ type: 'spki', format: 'pem' });
    const Config = { JWTValidationPubKeys: [key] };
    writeFileSync(join(authority.folder, 'method.json'), JSON.stringify(Config));
    await client.http.put('/v1/acl/auth-method', { Name: 'ci', Type: 'jwt', Config });
    await client.http.put('/v1/kv/color', 'blue');
    await server.registered();
  });
  afterEach(() => expect(agents.map((agent) => agent.process.output).join()).not.toMatch(OVERFLOW));
  afterAll(async () => {
    await Promise.all([...children.map((child) => child.stop('SIGKILL')), ...agents.map((agent) => agent.dispose())]);
    authority.remove();
  });

  test('agents serve blocking queries, DNS and HTTP/2', async () => {
    for (const agent of agents) {
      await agent.http.put('/v1/kv/size', 'old');
      const index = String((await agent.http.read('/v1/kv/size')).headers['x-consul-index']);
      const waiting = agent.http.read(`/v1/kv/size?raw&index=${index}&wait=${long}`);
      expect(await agent.dns.resolve4('server.node.consul')).toEqual(['127.0.0.1']);
      await agent.http.put('/v1/kv/size', 'new');
      expect((await waiting).text).toContain('new');
    }
    const session = connect(`https://127.0.0.1:${httpsPort}`, { ca: authority.issuer.certificate });
    const [headers] = await once(session.request({ ':path': '/v1/kv/size' }).resume(), 'response');
    session.close();
    expect(headers[':status']).toBe(200);
  });

  test.each(durationFlags(commands))('%s takes them for %j', async (command, flags) => {
    expect(Object.keys(SAMPLES)).toContain(command);
    const [rest, prints] = SAMPLES[command]!;
    const port = String(await freePort());
    const words = [command, ...flags.map((flag) => `-${flag}=${long}`), rest].join(' ').trim().split(' ');
    const argv = words.map((word) =>
      word.replace('DNS', `127.0.0.1:${client.ports.dns}`).replace('PORT', port).replace('FOLDER', authority.folder),
    );
    const child = new Child(command, [TRIBUNE, ...argv], { CONSUL_HTTP_ADDR: `127.0.0.1:${client.ports.http}` });
    children.push(child);
    await child.prints(prints);
    // A command that is still running sets its timers meanwhile.
    await Promise.race([child.ended, sleep(500)]);
    await child.stop('SIGKILL');
    expect(child.output).not.toMatch(OVERFLOW);
    expect(child.output).not.toMatch(/Saved snapshot.*Saved snapshot/s);
  });

  test("the server's schedule saves one snapshot", async () => {
    await server.process.prints(/Saved snapshot/);
    expect(readdirSync(join(server.dataFolder, 'saved-snapshots'))).toHaveLength(1);
  });
});
