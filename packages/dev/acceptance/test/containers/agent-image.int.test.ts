import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Resolver } from 'node:dns/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { Container, type RunOptions } from '../../src/containers/container';
import { engine } from '../../src/containers/engine';

const SERVER = ['agent', '-server', '-bootstrap-expect=1', '-client=0.0.0.0'];
const USER = '1000';

describe('the agent image, started as the consul image', () => {
  const containers: Container[] = [];
  const folder = mkdtempSync(join(tmpdir(), 'tribune-image-'));
  const readOnly = mkdtempSync(join(folder, 'read-only-'));
  chmodSync(folder, 0o755);
  chmodSync(readOnly, 0o555);

  afterEach(async () => {
    for (const container of containers.splice(0)) await container.remove();
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  async function run(options?: RunOptions): Promise<Container> {
    const container = await Container.run('tribune/agent', options);
    containers.push(container);
    return container;
  }

  async function self<T>(container: Container, path = '/v1/agent/self'): Promise<T> {
    const http = await container.http();
    return eventually(path, () => http.json<T>(path)).finally(() => http.close());
  }

  it('answers HTTP and DNS as a development server, and is healthy', async () => {
    const container = await run({ command: ['agent', '-dev', '-client=0.0.0.0'] });
    await container.healthy();
    expect(await container.exec('consul', 'members')).toMatch(/alive +server/);
    const resolver = new Resolver({ timeout: 10_000 });
    resolver.setServers([`127.0.0.1:${await container.port('8600/udp')}`]);
    expect(await resolver.resolve4('consul.service.consul')).toEqual(['127.0.0.1']);
  });

  it.each(['CONSUL', 'TRIBUNE'])('takes its settings from %s_ variables and files; flags win', async (prefix) => {
    writeFileSync(join(folder, 'agent.hcl'), 'node_meta { from = "file" }');
    const container = await run({
      command: [...SERVER, '-datacenter=flag'],
      environment: {
        [`${prefix}_LOCAL_CONFIG`]: '{"datacenter": "variable", "node_name": "variable"}',
        [`${prefix}_BIND_INTERFACE`]: 'eth0',
      },
      options: ['--read-only', '--volume', `${folder}:/${prefix.toLowerCase()}/config:ro`],
    });
    const { Config, Meta, Member } = await self<Record<string, Record<string, unknown>>>(container);
    expect(Config).toMatchObject({ Datacenter: 'flag', NodeName: 'variable' });
    expect(Meta).toMatchObject({ from: 'file' });
    expect(Member!.Addr).toBe(await container.address());
  });

  it('is healthy also when the HTTP API listens on one interface only, or is disabled', async () => {
    const oneInterface = await run({ command: SERVER.slice(0, 3), environment: { CONSUL_CLIENT_INTERFACE: 'eth0' } });
    const off = await run({ command: [...SERVER, '-http-port=-1'] });
    for (const container of [oneInterface, off]) await container.healthy();
  });

  it('keeps its data when it is recreated with the same volume', async () => {
    const volume = await engine('volume', 'create');
    const options = { command: SERVER, options: ['--volume', `${volume}:/tribune/data`, '--hostname', 'kept'] };
    const first = await run(options);
    const { Config: before } = await self<{ Config: { NodeID: string } }>(first);
    await eventually('a read', () => first.exec('consul', 'kv', 'export').then(() => true));
    await first.exec('consul', 'kv', 'put', 'a', 'b');
    await first.remove();
    const second = await run(options);
    expect((await self<{ Config: { NodeID: string } }>(second)).Config.NodeID).toBe(before.NodeID);
    expect(await eventually('the value', () => second.exec('consul', 'kv', 'get', 'a'))).toBe('b');
    await second.remove();
    await engine('volume', 'rm', volume);
  });

  it('changes the owner of a host folder when it starts as root, and then runs as an unprivileged user', async () => {
    const data = mkdtempSync(join(folder, 'data-'));
    const container = await run({ command: SERVER, options: ['--user=root', '--volume', `${data}:/consul/data`] });
    await container.healthy();
    expect(await container.exec('stat', '--format=%u', '/consul/data', '/consul/data/node-id')).toBe(
      `${USER}\n${USER}`,
    );
  });

  it('runs with any user id', async () => {
    const container = await run({ command: SERVER, options: ['--user=54321:54321'] });
    await container.healthy();
    expect(await container.exec('stat', '--format=%u', '/consul/data/node-id')).toBe('54321');
  });

  it('stops gracefully, reloads, and reaps processes that check scripts leave behind', async () => {
    const script =
      '{"enable_script_checks": true, "check": {"id": "s", "name": "s", "interval": "1s", "args": ["sh", "-c", "sleep 0.1 & exit 0"]}}';
    const container = await run({ command: SERVER, environment: { CONSUL_LOCAL_CONFIG: script } });
    await container.healthy();
    await container.signal('SIGHUP');
    await eventually('the reload', async () => (await container.output()).includes('configuration reloaded'));
    const http = await container.http();
    await eventually('a passing check', () =>
      http.json<object[]>('/v1/health/state/passing').then((all) => all.length > 1),
    );
    http.close();
    const zombies = 'cat /proc/[0-9]*/stat | awk \'$3 == "Z"\' | wc -l';
    await eventually('no ended process is left', async () => (await container.exec('sh', '-c', zombies)) === '0');
    await container.signal('SIGTERM');
    expect(await container.ended()).toBe(0);
  });

  it.each([
    ['an unknown variable', { environment: { TRIBUNE_LOCALCONFIG: '{}' } }, /^unknown variable TRIBUNE_LOCALCONFIG$/],
    [
      'a wrong setting',
      { environment: { CONSUL_LOCAL_CONFIG: '{"datacentre": "x"}' } },
      /datacentre: invalid config key/,
    ],
    [
      'an unknown interface',
      { environment: { CONSUL_BIND_INTERFACE: 'eth7' } },
      /bind_addr: .*eth7.* matches no address/,
    ],
    [
      'a volume it cannot write to',
      { options: ['--volume', `${readOnly}:/consul/data`] },
      /data_dir \/consul\/data: permission denied/,
    ],
    [
      'a read-only volume',
      { options: ['--volume', `${readOnly}:/consul/data:ro`] },
      /data_dir \/consul\/data: read-only file system/,
    ],
  ])('ends with one sentence for %s', async (_, options: RunOptions, sentence) => {
    const container = await run({ command: SERVER, ...options });
    expect(await container.ended()).toBe(1);
    const [line, ...rest] = (await container.output()).split('\n');
    expect(line).toMatch(sentence);
    expect(rest).toEqual(['']);
  });
});
