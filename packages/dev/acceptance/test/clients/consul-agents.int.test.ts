import { join } from 'node:path';
import { type AgentPorts, AgentProcess, eventually } from '@tribune/testkit';
import { condaProgram, describeClient, RunningClient } from '../../src/client-program';
import { SteadyWriter } from '../../src/workload/steady-writer';
import { Watcher } from '../../src/workload/watcher';

const CONSUL = process.env.CONSUL_BINARY ?? 'consul';
const SERVERS = 3;
const AGENTS = 10;
/** A watcher that was not woken would ask again after a minute. */
const WOKEN_MS = 30_000;
const FAILED = 4;
const WEB = '/v1/health/service/web';

interface Member {
  readonly Name: string;
  readonly Status: number;
}

interface Instance {
  readonly Checks: readonly { readonly Status: string }[];
}

const passing = (instances: readonly Instance[]) =>
  instances.filter(({ Checks }) => Checks.every(({ Status }) => Status === 'passing')).length;

describeClient("Consul's client agents", [CONSUL, 'micromamba'], () => {
  const running: RunningClient[] = [];
  const members: AgentProcess[] = [];
  let environment: Readonly<Record<string, string>>;

  beforeAll(async () => {
    environment = { ...(await condaProgram(CONSUL, 'consul=1.7.3')), CHECKPOINT_DISABLE: '1' };
  });
  afterAll(async () => {
    await Promise.all(running.map((consul) => consul.stop()));
    await Promise.all(members.map((member) => member.dispose()));
  });

  /** Each has an address of its own, because newer versions open a port that older ones refuse to be told. */
  const create = async (names: readonly string[], firstAddress: number, ports: AgentPorts, configuration: object) => {
    const created = names.map((name, i) => {
      const address = `127.0.0.${firstAddress + i}`;
      return AgentProcess.create(name, { bind_addr: address, client_addr: address, ...configuration }, ports);
    });
    members.push(...(await Promise.all(created)));
    return members.slice(-names.length);
  };
  const runConsul = ({ folder }: AgentProcess) => {
    const consul = new RunningClient(CONSUL, ['agent', `-config-file=${join(folder, 'agent.json')}`], { environment });
    running.push(consul);
    return consul;
  };
  const named = (letter: string, count: number) => Array.from({ length: count }, (_, i) => `${letter}${i}`);

  test('lose nothing and sleep through nothing while their servers are replaced', async () => {
    const ports = await AgentProcess.choosePorts();
    const common = { retry_join: named('', SERVERS).map((i) => `127.0.0.${11 + Number(i)}:${ports.serf_lan}`) };
    const server = { server: true, bootstrap_expect: SERVERS };
    const servers = await create(named('s', SERVERS), 11, ports, { ...common, ...server });
    const web = { name: 'web', port: 80, check: { ttl: '1h', status: 'passing' } };
    const agents = await create(named('c', AGENTS), 21, ports, { ...common, service: web, log_level: 'debug' });
    const former = servers.map(runConsul);
    await eventually('a leader', async () => (await servers[0]!.http.json('/v1/status/leader')) !== '');
    const consuls = agents.map(runConsul);
    const [first, second, third] = agents.map(({ http }) => http);
    await eventually('all services', async () => passing(await first!.json<Instance[]>(WEB)) === AGENTS);

    const { ID } = JSON.parse(await first!.put('/v1/session/create', { LockDelay: '0s' })) as { ID: string };
    expect(await first!.put(`/v1/kv/lock?acquire=${ID}`)).toBe('true');
    await second!.put('/v1/kv/flag', 'before');
    const flag = new Watcher(agents[2]!, '/v1/kv/flag');
    const instances = new Watcher(agents[3]!, WEB, (answer) => `${passing(JSON.parse(answer) as Instance[])}`);
    const writer = new SteadyWriter(agents, 'load/').start(20);
    await eventually('writes', async () => writer.acknowledged.length > 50);

    await Promise.all(former.map((consul) => consul.stop()));
    const printed = consuls.map(({ output }) => output.length);
    const since = () => consuls.map(({ output }, i) => output.slice(printed[i]));
    const hasLostServers = async ({ http }: AgentProcess) => {
      const failed = (await http.json<Member[]>('/v1/agent/members')).filter(({ Status }) => Status === FAILED);
      return failed.length === SERVERS;
    };
    await Promise.all(agents.map((agent) => eventually('the servers are missed', () => hasLostServers(agent))));
    for (const server of servers) server.start();
    await Promise.all(servers.map((server) => server.ready()));

    await eventually('a read through an agent', () => second!.json('/v1/kv/flag'));
    expect(await second!.put('/v1/kv/flag', 'after')).toBe('true');
    await eventually('the watcher is woken', async () => flag.last === 'after', WOKEN_MS);
    const mark = writer.mark;
    await eventually('writes', async () => writer.mark > mark + 50);
    await Promise.all([writer.stop(), flag.stop(), instances.stop()]);
    const keys = new Set(await third!.json<string[]>('/v1/kv/load/?keys'));
    expect(writer.acknowledged.filter((key) => !keys.has(key))).toEqual([]);
    expect(instances.seen).toEqual([String(AGENTS)]);
    expect(await first!.put(`/v1/kv/lock?release=${ID}`)).toBe('true');

    // Agents compare what they have with the servers when these are back, and write what differs.
    await eventually('all agents have compared', async () => since().every((log) => log.includes('Service in sync')));
    expect(since().flatMap((log) => log.match(/.*Synced .*/g) ?? [])).toEqual([]);
  });

  test('have servers all the time while these are replaced one by one, as Kubernetes does', async () => {
    const ports = await AgentProcess.choosePorts();
    const retry_join = named('', SERVERS).map((i) => `127.0.0.${31 + Number(i)}:${ports.serf_lan}`);
    const server = { retry_join, server: true, bootstrap_expect: SERVERS, leave_on_terminate: true };
    const servers = await create(named('r', SERVERS), 31, ports, server);
    const former = servers.map(runConsul);
    const { http } = servers[0]!;
    const namesLeader =
      ({ http }: AgentProcess) =>
      async () =>
        (await http.json('/v1/status/leader')) !== '';
    await eventually('a leader', namesLeader(servers[0]!));
    for (const i of [2, 1]) {
      await former[i]!.stop('SIGTERM');
      await eventually(`${i} is ready for Kubernetes`, namesLeader(servers[i]!.start()));
      const { status, text } = await servers[i]!.http.send('GET', '/readyz');
      expect([status, text]).toEqual([503, expect.stringContaining('until the servers of Consul are replaced: r0')]);
      await http.serves();
      expect(await http.put(`/v1/kv/without-${i}`, 'x')).toBe('true');
    }
    await former[0]!.stop('SIGTERM');
    await Promise.all(servers.map((server, i) => (i === 0 ? server.start() : server).ready()));
    expect(await http.json('/v1/kv/?keys')).toEqual(['without-1', 'without-2']);
    await eventually('three voters', async () => (await http.json<string[]>('/v1/status/peers')).length === SERVERS);
  });
});
