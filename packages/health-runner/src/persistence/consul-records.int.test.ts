import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkDefinitionFromJson, serviceDefinitionFromJson } from '@tribune/model';
import { RecordingLogger } from '@tribune/testkit';
import { openAgentStore } from './agent-store';

// In the format of Consul 1.22.
const SERVICE = {
  Token: 'secret',
  Service: {
    ...{
      ID: 'web-1',
      Service: 'web',
      Tags: ['a'],
      Address: '10.0.0.1',
      Port: 80,
      Meta: null,
      EnableTagOverride: false,
    },
    ...{
      Weights: { Passing: 5, Warning: 1 },
      Proxy: { Mode: '', DestinationServiceName: 'api', DestinationServiceID: 'api-1' },
      Connect: {},
    },
    ...{ PeerName: '', CreateIndex: 0, ModifyIndex: 0 },
  },
  Source: 'remote',
  LocallyRegisteredAsSidecar: true,
};
const CHECK = {
  Check: { Node: 'n', CheckID: 'service:web-1', Name: 'alive', Status: 'critical', Notes: 'n', ServiceID: 'web-1' },
  ChkType: {
    CheckID: '',
    Name: '',
    HTTP: 'http://a/',
    Interval: 1e10,
    Timeout: 0,
    TTL: 0,
    ProxyHTTP: '',
    Header: null,
  },
  Token: '',
  Source: 'remote',
};

test('registrations in the data directory of a Consul agent are read', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'consul-'));
  for (const [name, content] of Object.entries({ services: SERVICE, checks: CHECK })) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'file'), JSON.stringify(content));
  }
  const logger = new RecordingLogger();
  const store = openAgentStore(folder, logger);
  expect([...(await store.services.load())]).toMatchObject([
    [
      'web-1',
      {
        token: 'secret',
        sidecarOf: 'api-1',
        service: { id: 'web-1', service: 'web', port: 80, tags: ['a'], weights: { passing: 5 } },
      },
    ],
  ]);
  expect([...(await store.checks.load())]).toMatchObject([
    [
      'service:web-1',
      {
        serviceId: 'web-1',
        name: 'alive',
        definition: { checkId: 'service:web-1', http: 'http://a/', intervalNs: 1e10 },
      },
    ],
  ]);
  expect(logger.records).toEqual([]);
  rmSync(folder, { recursive: true });
});

describe('a data directory that both programs use', () => {
  let folder: string;
  const logger = new RecordingLogger();
  const pathOf = (kind: string, id: string) => join(folder, kind, createHash('sha256').update(id).digest('hex'));
  const read = (kind: string, id: string) => JSON.parse(readFileSync(pathOf(kind, id), 'utf8'));
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'consul-'));
    for (const name of ['services', 'checks/state']) mkdirSync(join(folder, name), { recursive: true });
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
    expect(logger.records).toEqual([]);
  });

  test('keeps the TTL state and the maintenance that Consul has stored', async () => {
    const state = { CheckID: 'beat', Status: 'passing', Output: 'fine', Expires: 2_000_000_000 };
    writeFileSync(pathOf('checks/state', 'beat'), JSON.stringify(state));
    const Check = { CheckID: '_node_maintenance', Name: 'Node Maintenance Mode', Notes: 'why', Type: 'maintenance' };
    writeFileSync(join(folder, 'checks', 'old-name'), JSON.stringify({ Check, ChkType: null, Token: 't' }));
    const store = openAgentStore(folder, logger);
    expect((await store.ttls.load()).get('beat')).toEqual({ status: 'passing', output: 'fine', expiresAtMs: 2e12 });
    expect((await store.checks.load()).get(Check.CheckID)).toMatchObject({ notes: 'why', type: 'maintenance' });
    await store.checks.remove(Check.CheckID);
    expect(readdirSync(join(folder, 'checks'))).toEqual(['state']);
  });

  test('keeps the expectations of a check, but not where Consul would refuse them', async () => {
    const added = { ExpectedStatus: '401', ExpectedBody: 'up', StartPeriod: '1m' };
    const { definition } = checkDefinitionFromJson({ ID: 'a', Name: 'a', HTTP: 'http://a/', Interval: '5s', ...added });
    const value = { definition, name: 'a', notes: '', serviceId: '', type: '' };
    await openAgentStore(folder, logger).checks.put('a', value);
    expect((await openAgentStore(folder, logger).checks.load()).get('a')).toEqual(value);
    expect(Object.keys(read('checks', 'a').ChkType).filter((name) => name in added)).toEqual([]);
  });

  test("opens the files of released versions whole, and adds Consul's members to them", async () => {
    const { service } = serviceDefinitionFromJson({ Name: 'web', ID: 'web', Port: 80 }).definition;
    const { definition } = checkDefinitionFromJson({ ID: 'web', Name: 'alive', Args: ['true'], Interval: '5s' });
    const values = {
      services: { service, token: 'secret', sidecarOf: '' },
      checks: { definition, name: 'alive', notes: '', serviceId: 'web', type: '', isPartOfService: true },
      'checks/state': { status: 'warning', output: 'slow', expiresAtMs: 2e12 },
    };
    for (const [kind, value] of Object.entries(values))
      writeFileSync(pathOf(kind, 'web'), JSON.stringify({ version: 1, id: 'web', value }));
    for (let start = 0; start < 2; start++) {
      const { services, checks, ttls } = openAgentStore(folder, logger);
      const loaded = await Promise.all([services.load(), checks.load(), ttls.load()]);
      expect(loaded.map((records) => records.get('web'))).toEqual(Object.values(values));
    }
    expect(Object.keys(values).map((kind) => read(kind, 'web'))).toMatchObject([
      { version: 1, value: values.services, service: { ID: 'web', Service: 'web', Port: 80 }, Token: 'secret' },
      {
        check: { CheckID: 'web', ServiceID: 'web', Type: 'script' },
        ChkType: { ScriptArgs: ['true'], Interval: 5e9 },
      },
      { Status: 'warning', Output: 'slow', Expires: 2e9 },
    ]);
  });
});
