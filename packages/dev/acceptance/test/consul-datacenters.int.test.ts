import { type AgentProcess, onLinux, ProcessCluster } from '@tribune/testkit';
import { describeClient } from '../src/client-program';
import { BESIDE_CONSUL, CONSUL_PROGRAMS, consulSecondaryOf, knowEachOther } from '../src/beside-consul';

/** A client that is not woken gives up before this time. */
const WAIT = '&wait=10m';

interface Instance {
  readonly Service: { readonly Service: string; readonly Port: number };
}

const portsOf = (instances: readonly Instance[]) => instances.map(({ Service }) => Service.Port);

async function srv({ dns }: AgentProcess, name: string): Promise<readonly number[]> {
  return (await dns.resolveSrv(name).catch(() => [])).map(({ port }) => port);
}

describeClient("Consul's datacenters", CONSUL_PROGRAMS, () => {
  let tribune: ProcessCluster;
  let consul: ProcessCluster;
  beforeAll(async () => {
    tribune = await ProcessCluster.start({ ...BESIDE_CONSUL, hasAcls: false });
    consul = await ProcessCluster.start(await consulSecondaryOf(tribune));
    await knowEachOther(tribune, consul);
  });
  afterAll(() => Promise.all([tribune?.dispose(), consul?.dispose()]));

  onLinux('further loopback addresses').test(
    'ask Tribune, and are asked: health, names, keys, prepared queries and changes',
    async () => {
      const [here, there] = [tribune.servers[0]!, consul.servers[0]!];
      const sides = [
        { asked: here, asker: there, name: 'here', port: 80, dc: 'dc1' },
        { asked: there, asker: here, name: 'there', port: 81, dc: 'dc2' },
      ];
      for (const { asked, asker, name, port, dc } of sides) {
        await asked.http.put('/v1/agent/service/register', { Name: name, Port: port });
        await asked.http.put(`/v1/kv/${name}/a`, 'one');
        const health = `/v1/health/service/${name}?dc=${dc}`;
        await asker.http.until<Instance[]>(health, ({ length }) => length === 1);
        expect(await asker.http.json(`/v1/kv/${name}?keys&dc=${dc}`)).toEqual([`${name}/a`]);
        expect((await asker.http.send('GET', `/v1/kv/${name}/a?raw&dc=${dc}`)).text).toBe('one');
        expect(await asker.http.json(`/v1/catalog/services?dc=${dc}`)).toMatchObject({ [name]: [] });
        expect(await srv(asker, `${name}.service.${dc}.consul`)).toEqual([port]);

        const query = { Name: name, Service: { Service: name, Failover: { Datacenters: [dc] } } };
        const created = await asker.http.send('POST', '/v1/query', JSON.stringify(query));
        expect([created.status, created.text]).toEqual([200, expect.stringContaining('ID')]);
        const executed = await asker.http.json<{ Datacenter: string; Nodes: Instance[] }>(`/v1/query/${name}/execute`);
        expect([executed.Datacenter, portsOf(executed.Nodes)]).toEqual([dc, [port]]);

        const { headers } = await asker.http.send('GET', health);
        const waiting = asker.http.json<Instance[]>(`${health}&index=${String(headers['x-consul-index'])}${WAIT}`);
        await asked.http.put('/v1/agent/service/register', { ID: 'second', Name: name, Port: 90 });
        expect(portsOf(await waiting).sort()).toEqual([port, 90]);
      }
    },
  );
});
