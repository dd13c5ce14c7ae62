import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ask } from '@tribune/dns-gateway/testing';
import { seededRandom } from '@tribune/platform';
import { eventually, freePort } from '@tribune/testkit';
import { runAgent } from '../src/index';

const ROUNDS = 25;
const INSTANCES = 7;
const A_RECORD_LIMIT = 3;

interface Explained {
  readonly DNS: { readonly Name: string; readonly Limits: readonly string[] };
  readonly Instances: readonly {
    readonly ServiceID: string;
    readonly Included: Readonly<Record<'HTTP' | 'HTTPPassing' | 'GRPC' | 'DNS', boolean>>;
    readonly Reasons: readonly { readonly Kind: string; readonly Excludes: readonly string[] }[];
  }[];
}

describe.each([false, true])('explanations are those of the answers, with only_passing = %s', (onlyPassing) => {
  const folder = mkdtempSync(join(tmpdir(), 'explain-'));
  const random = seededRandom(onlyPassing ? 2 : 1);
  const oneOf = <T>(...values: readonly T[]): T => values[random.integer(values.length)]!;
  let base: string;
  let dnsPort: number;
  let ended: Promise<number>;
  let silence: jest.SpyInstance;

  const get = async <T>(path: string): Promise<T> => (await fetch(`${base}${path}`)).json() as Promise<T>;
  const put = async (path: string, body: object): Promise<void> => {
    const answer = await fetch(`${base}${path}`, { method: 'PUT', body: JSON.stringify(body) });
    expect([answer.status, await answer.text()]).toEqual([200, 'true']);
  };

  beforeAll(async () => {
    const names = ['http', 'dns', 'server', 'serf_lan'];
    const ports = await Promise.all(names.map(() => freePort()));
    base = `http://127.0.0.1:${ports[0]}`;
    dnsPort = ports[1]!;
    const lines = names.map((name, at) => `${name} = ${ports[at]}`);
    const config = `ports { ${lines.join(' ')} grpc = -1 grpc_tls = -1 serf_wan = -1 }
      dns_config { only_passing = ${onlyPassing} a_record_limit = ${A_RECORD_LIMIT} }`;
    writeFileSync(join(folder, 'agent.hcl'), config);
    silence = jest.spyOn(process.stdout, 'write').mockReturnValue(true);
    ended = runAgent(['-dev', '-log-level=err', `-config-file=${join(folder, 'agent.hcl')}`]);
    await eventually('a leader', async () => (await get<string>('/v1/status/leader')) !== '');
  });
  afterAll(async () => {
    await fetch(`${base}/v1/agent/leave`, { method: 'PUT' });
    await ended;
    silence.mockRestore();
    rmSync(folder, { recursive: true });
  });

  /** Each instance has a port of its own, by which SRV records tell it. */
  const registration = (at: number): object => {
    const status = (): string => oneOf('passing', 'passing', 'passing', 'warning', 'critical');
    return {
      Node: `node-${at}`,
      Address: `10.0.0.${at}`,
      NodeMeta: { zone: oneOf('a', 'b') },
      Service: {
        ID: `web-${at}`,
        Service: 'web',
        Port: 1000 + at,
        Address: oneOf('', `10.1.0.${at}`, `fd00::${at}`, `host-${at}.example.com`),
        Tags: oneOf([], ['blue'], ['Blue', 'v2'], ['v2']),
        Meta: { version: oneOf('1', '2') },
      },
      Checks: [
        { Node: `node-${at}`, CheckID: 'disk', Name: 'disk', Status: status() },
        { Node: `node-${at}`, CheckID: `http-${at}`, ServiceID: `web-${at}`, Name: 'http', Status: status() },
      ],
    };
  };

  const parameters = (): string => {
    const tags = oneOf('', '&tag=BLUE', '&tag=blue&tag=v2');
    const filter = oneOf('', `&filter=${encodeURIComponent('Service.Meta.version == "2"')}`);
    return `${tags}${filter}${oneOf('', '&node-meta=zone:a')}${oneOf('', '', '&passing')}`;
  };

  const idsAt = async (path: string): Promise<readonly string[]> =>
    (await get<readonly { readonly Service: { readonly ID: string } }[]>(path)).map(({ Service }) => Service.ID).sort();

  const records = async (name: string, type: string): Promise<readonly string[]> =>
    (await ask(dnsPort, { name, type, tcp: true })).answer;

  test('for random states of instances and parameters', async () => {
    let protectedCount = 0;
    for (let round = 0; round < ROUNDS; round++) {
      const ProtectionThreshold = oneOf(0, 0, 0.5, 0.9);
      await put('/v1/config', { Kind: 'service-defaults', Name: 'web', ProtectionThreshold });
      for (let at = 1; at <= INSTANCES; at++)
        if (round === 0 || oneOf(true, false)) await put('/v1/catalog/register', registration(at));
      const query = parameters();
      const { DNS, Instances } = await get<Explained>(`/v1/health/service/web?explain${query}`);
      expect(Instances).toHaveLength(INSTANCES);
      const idsIn = (answer: 'HTTP' | 'HTTPPassing' | 'DNS'): readonly string[] =>
        Instances.filter(({ Included }) => Included[answer]).map(({ ServiceID }) => ServiceID);
      expect([query, idsIn('HTTP')]).toEqual([query, await idsAt(`/v1/health/service/web?${query}`)]);
      expect([query, idsIn('HTTPPassing')]).toEqual([query, await idsAt(`/v1/health/service/web?passing${query}`)]);
      // DNS hears of changes by a stream of its own.
      await eventually(`the same in DNS as ${JSON.stringify([DNS.Name, idsIn('DNS')])}`, async () => {
        const found = (await records(DNS.Name, 'SRV')).map((line) => `web-${Number(line.split(' ')[5]) - 1000}`);
        return JSON.stringify(found.sort()) === JSON.stringify(idsIn('DNS'));
      });
      for (const { Included, Reasons } of Instances)
        for (const [answer, isIn] of Object.entries(Included))
          expect(Reasons.some(({ Excludes }) => Excludes.includes(answer))).toBe(!isIn);
      protectedCount += Instances.filter(({ Reasons }) => Reasons.some(({ Kind }) => Kind === 'protection')).length;
      const addresses = (await records(DNS.Name, 'A')).filter((line) => line.includes(' A '));
      const hasAddress = ({ Included, Reasons }: Explained['Instances'][number]): boolean =>
        Included.DNS && !Reasons.some(({ Kind }) => Kind === 'address');
      const count = Instances.filter(hasAddress).length;
      expect(addresses).toHaveLength(Math.min(count, A_RECORD_LIMIT));
      expect(DNS.Limits.some((limit) => limit.includes('a_record_limit'))).toBe(count > A_RECORD_LIMIT);
    }
    expect(protectedCount).toBeGreaterThan(0);
  });
});
