// Each field of a node, a service and a check is set and changed alone. It must then be readable over HTTP and gRPC, also after a
// restart and a restore. A new field gets the samples of its type from `operations/fields.ts`.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TRIBUNE_APART } from '@tribune/testkit';
import { FieldCheck, nodeSettings, type Site } from './checks/fields';
import { Cluster } from './fixture/cluster';

const cluster = new Cluster();
let sites: readonly Site[];
let fields: FieldCheck;

jest.setTimeout(300_000);

// Each server gets another layout, because three clusters would take three times as long.
beforeAll(async () => {
  // By default, an agent delays a check's new output for minutes.
  const settings = { ...nodeSettings(), check_update_interval: '0s' };
  await cluster.start(settings, settings);
  const layouts = ['combined', 'processes', 'apart', 'combined'] as const;
  sites = [...cluster.servers, cluster.client].map((agent, at) => ({ ...agent, layout: layouts[at]! }));
  for (const site of sites) if (site.layout !== 'combined') await restart(site);
  fields = new FieldCheck(cluster, sites);
});
afterAll(() => {
  fields?.close();
  return cluster.stop();
});

async function restart(site: Site, settings: object = {}): Promise<void> {
  const { layout } = site;
  const agent = cluster.processOf(site);
  const file = join(agent.folder, 'changed.json');
  await agent.kill();
  writeFileSync(file, JSON.stringify({ ...settings, ...(layout === 'processes' && { layout }) }));
  if (layout === 'apart') agent.run(TRIBUNE_APART);
  await agent.start(`-config-file=${file}`).ready();
  const areReady = (all: any[]): boolean => all.every(({ State }) => State === 'ready');
  await cluster.until('all components are ready', 'GET /v1/operator/components', areReady, site);
}

test('each field of a node, service and check arrives, can be changed, and survives a restart and a restore', async () => {
  await fields.write('unset');
  await fields.expectArrival('the records are registered');
  await fields.write('first');
  await fields.expectArrival('the fields are set');

  await Promise.all(sites.map((site) => restart(site, fields.changedSettingsOf(site))));
  fields.assume('second', 'configuration');
  await fields.expectArrival('the fields have survived the restart');

  const snapshot = await cluster.save();
  await fields.write('second');
  await fields.expectArrival('the fields are changed');

  // The agents write their own registrations again.
  await cluster.restore(snapshot);
  fields.assume('first', 'catalog', 'gRPC');
  await fields.expectArrival('the fields are restored');
});
