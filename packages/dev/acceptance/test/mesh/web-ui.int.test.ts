import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@tribune/testkit';
import { TestBrowser } from '../../../../web-ui/test/harness/test-browser';
import { condaProgram, RunningClient } from '../../src/client-program';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

const DENIED = '403 RBAC: access denied';

let mesh: Mesh;
let web: Requests;
let prometheus: RunningClient;
let browser: TestBrowser;

async function startPrometheus(port: number, targets: readonly string[]): Promise<RunningClient> {
  const { folder } = mesh.agent;
  const scrape_configs = [{ job_name: 'proxies', static_configs: [{ targets }] }];
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify({ global: { scrape_interval: '1s' }, scrape_configs }));
  const flags = [`--config.file=${folder}/prometheus.yml`, `--storage.tsdb.path=${folder}/tsdb`];
  const environment = await condaProgram('prometheus', 'prometheus');
  return new RunningClient('prometheus', [...flags, `--web.listen-address=127.0.0.1:${port}`], { environment });
}

beforeAll(async () => {
  const [port, upstream] = [await freePort(), await freePort()];
  const targets = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const metrics = { metrics_provider: 'prometheus', metrics_proxy: { base_url: `http://127.0.0.1:${port}` } };
  mesh = await Mesh.start({ default_intention_policy: 'deny', ui_config: { enabled: true, ...metrics } });
  await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
  const [ofApi, ofWeb] = targets.map((address) => ({ Config: { envoy_prometheus_bind_addr: address } }));
  await mesh.add({ name: 'api', sidecar: ofApi });
  await mesh.add({ name: 'web', sidecar: ofWeb, upstreams: { api: upstream } });
  web = new Requests(upstream);
  [prometheus, browser] = await Promise.all([startPrometheus(port, targets), TestBrowser.launch()]);
});
afterAll(async () => {
  web?.close();
  await Promise.all([browser?.close(), prometheus?.stop()]);
  await mesh.stop();
});

async function open(path: string) {
  const page = await (await browser.window()).newPage();
  await page.goto(`http://127.0.0.1:${mesh.agent.ports.http}/ui/dc1/${path}`);
  return page;
}

test('Envoy enforces the paths of an intention that the form has saved', async () => {
  await mesh.agent.http.send('DELETE', '/v1/connect/intentions/exact?source=web&destination=api');
  await mesh.answers(web, DENIED);
  const page = await open('services/api/intentions');
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await click('New intention');
  await page.getByLabel('From').fill('web');
  await click('By HTTP path');
  await page.getByLabel('Decision').selectOption('deny');
  await page.getByLabel('Path', { exact: true }).fill('/admin');
  await click('Add a rule');
  await page.getByLabel('Path', { exact: true }).last().fill('/');
  await page.getByLabel('Methods').last().fill('get');
  await click('Save');
  await mesh.answers(web, 'api', '/orders');
  expect([await web.one('/admin/users'), await web.one('/orders', { method: 'DELETE' })]).toEqual([DENIED, DENIED]);
});

test('the topology shows the traffic that Prometheus has collected from Envoy', async () => {
  await mesh.agent.http.put('/v1/connect/intentions/exact?source=web&destination=api', { Action: 'allow' });
  await mesh.answers(web, 'api', '/admin');
  const load = setInterval(() => void web.one(), 20);
  const RATE = /^[\d.]*[1-9][\d.]*\/s/;
  try {
    const [called, caller] = [await open('services/api/topology?call=from:web'), await open('services/web/topology')];
    await called.locator('[data-side=from]').getByText(RATE).waitFor();
    await called.locator('[data-side=self]').getByText(RATE).waitFor();
    await called.getByRole('complementary').getByText('99 % within').waitFor();
    await caller.locator('[data-side=to]').getByText(RATE).waitFor();
  } finally {
    clearInterval(load);
  }
});
