import { serviceQuery } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import { unavailable, type CatalogApi, type QueryExecution } from '@tribune/protocol';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { QueryFailover, searchGroup, type FailoverRequest, type Located } from './failover';

/** What a datacenter answers: the names of its instances (`!`: only protected), an error, or nothing. */
type Behaviour = readonly string[] | Error | 'silence';

const instances = (...nodes: readonly string[]) =>
  nodes.map((node) => ({ node: { node }, service: { isProtected: node.endsWith('!') } }) as CheckServiceNode);
const HERE: Located = { instances: [], datacenter: 'dc1', peer: '', failovers: 0 };

test('a sameness group passes over a peer whose services are unknown, but does not take them for none', async () => {
  const selectHere = async ({ Peer }) => {
    if (Peer === 'migrated') throw unavailable('it has not sent its services');
    return Peer === 'good' ? instances('n1') : [];
  };
  const search = (...peers) =>
    searchGroup(
      { service: serviceQuery.zero, selectHere },
      peers.map((peer) => ({ service: 'web', peer })),
      'dc1',
    );
  expect(await search('migrated', 'good')).toMatchObject({ peer: 'good', failovers: 1 });
  await expect(search('migrated', 'empty')).rejects.toThrow('has not sent');
});

describe('failover of a prepared query', () => {
  let clock: SimClock;
  let asked: { readonly datacenter: string; readonly token: string; readonly execution: QueryExecution }[];
  let failover: QueryFailover;
  const behaviour = new Map<string, Behaviour>();

  beforeEach(() => {
    clock = new SimClock();
    asked = [];
    behaviour.clear();
    const remote = {
      names: async () => ['dc1', ...behaviour.keys()],
      catalogFor: (datacenter: string, token: () => string) => {
        const executeQuery = (execution: QueryExecution): Promise<unknown> => {
          asked.push({ datacenter, token: token(), execution });
          const does = behaviour.get(datacenter)!;
          if (does === 'silence') return new Promise(() => undefined);
          if (does instanceof Error) return Promise.reject(does);
          return Promise.resolve({ revision: 1, value: { instances: instances(...does) } });
        };
        return { executeQuery } as unknown as CatalogApi;
      },
    };
    failover = new QueryFailover(remote, { clock, logger: new RecordingLogger() });
  });

  const request: FailoverRequest = {
    service: { ...serviceQuery.zero, Service: 'web', Failover: { NearestN: 9, Datacenters: null, Targets: null } },
    ...{ limit: 3, connect: true, consistency: 'stale', token: () => 't' },
    selectHere: async () => instances('imported'),
  };

  test('ends at the first datacenter with instances, and passes the request on', async () => {
    behaviour.set('empty', []).set('broken', new Error('no leader')).set('good', ['n1']).set('never asked', ['n2']);
    expect(await failover.search(request, HERE)).toMatchObject({
      ...{ datacenter: 'good', failovers: 3, instances: [{ node: { node: 'n1' } }] },
    });
    expect(asked.map(({ datacenter }) => datacenter)).toEqual(['empty', 'broken', 'good']);
    const { token, execution } = asked[0]!;
    expect(token).toBe('t');
    expect(execution).toMatchObject({ datacenter: 'empty', limit: 3, connect: true, consistency: 'stale' });
    expect(JSON.parse(execution.serviceJson!)).toMatchObject({ Service: 'web' });
  });

  test('without instances anywhere, it names the last datacenter', async () => {
    behaviour.set('empty', []).set('last', []);
    expect(await failover.search(request, HERE)).toMatchObject({ datacenter: 'last', failovers: 2, instances: [] });
  });

  test('protected instances are the last resort: first those of here, then those of others', async () => {
    behaviour.set('failed', ['n1!', 'n2!']).set('good', ['n3!', 'n4']);
    const here = { ...HERE, instances: instances('n0!') };
    expect(await failover.search(request, here)).toMatchObject({ datacenter: 'good', failovers: 2 });
    behaviour.delete('good');
    expect(await failover.search(request, here)).toEqual({ ...here, failovers: 1 });
    expect(await failover.search(request, HERE)).toMatchObject({ datacenter: 'failed', failovers: 1 });
  });

  test('a peer is asked for what it exports', async () => {
    const Failover = { NearestN: 0, Datacenters: null, Targets: [{ Peer: 'partner', Datacenter: '' }] };
    const found = await failover.search({ ...request, service: { ...request.service, Failover } }, HERE);
    expect(found).toMatchObject({ peer: 'partner', datacenter: '', failovers: 1, instances: [{}] });
  });

  test('a peer whose services are unknown is passed over, and fails a search that finds nothing else', async () => {
    const Targets = [
      { Peer: 'migrated', Datacenter: '' },
      { Peer: '', Datacenter: 'other' },
    ];
    const service = { ...request.service, Failover: { NearestN: 0, Datacenters: null, Targets } };
    const selectHere = () => Promise.reject(unavailable('it has not sent its services'));
    const search = (here = HERE) => failover.search({ ...request, service, selectHere }, here);
    behaviour.set('other', ['n1']);
    expect(await search()).toMatchObject({ datacenter: 'other', failovers: 2 });
    behaviour.set('other', []);
    await expect(search()).rejects.toThrow('has not sent');
    expect(await search({ ...HERE, instances: instances('n0!') })).toMatchObject({ datacenter: 'dc1' });
  });

  test.each(['silence', unavailable('No cluster leader')])(
    'a datacenter that cannot be asked (%#) fails a search that finds nothing else, also while it is skipped',
    async (does) => {
      behaviour.set('lost', does).set('empty', []);
      const first = failover.search(request, HERE).catch((error) => error);
      await clock.elapse(1_500);
      expect(await first).toMatchObject({ code: 'UNAVAILABLE' });
      await expect(failover.search(request, HERE)).rejects.toMatchObject({ code: 'UNAVAILABLE' });
    },
  );

  test('a named datacenter that the server does not know fails a search that finds nothing else', async () => {
    const search = (...Datacenters) =>
      failover.search({ ...request, service: { ...request.service, Failover: { NearestN: 0, Datacenters } } }, HERE);
    behaviour.set('empty', []).set('good', ['n1']);
    expect(await search('forgotten', 'good')).toMatchObject({ datacenter: 'good', failovers: 1 });
    expect(await search('dc1', 'empty')).toMatchObject({ instances: [] });
    await expect(search('forgotten', 'empty')).rejects.toThrow('"forgotten" could not be asked');
  });

  test('a silent datacenter costs one query a short time, and the others none', async () => {
    behaviour.set('silent', 'silence').set('good', ['n1']);
    const first = failover.search(request, HERE);
    await clock.elapse(1_500);
    expect(await first).toMatchObject({ datacenter: 'good', failovers: 2 });
    expect(await failover.search(request, HERE)).toMatchObject({ datacenter: 'good', failovers: 2 });
    expect(asked.map(({ datacenter }) => datacenter)).toEqual(['silent', 'good', 'good']);

    behaviour.set('silent', ['back']);
    clock.advance(5_000);
    expect(await failover.search(request, HERE)).toMatchObject({ datacenter: 'silent', failovers: 1 });
  });
});
