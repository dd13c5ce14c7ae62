import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, ROOT } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { Container } from '../../src/containers/container';
import { engine } from '../../src/containers/engine';
import { httpsRequest } from '../../src/containers/https-request';

const SHOP = 'deploy/examples/shop';
const SERVERS = ['server-1', 'server-2', 'server-3'];
const SERVICES = ['shop', 'catalog', 'stock'];

interface Page {
  readonly products: readonly { readonly price: string; readonly units: number }[];
  readonly answeredBy: { readonly shop: string; readonly catalog: string; readonly stock: readonly string[] };
}

describe('the example shop', () => {
  const project = new ComposeProject([`${SHOP}/compose.yaml`]);
  /** Of the containers of the shop; a restart can change them. */
  let addresses: string[];

  const containersOf = async (service: string): Promise<Container[]> =>
    (await project.compose('ps', '--all', '--quiet', service)).split('\n').map((id) => new Container(id));

  async function ask(method: string, path: string, body?: string): Promise<string> {
    const server = await project.container('server-2');
    const [ca, token] = await Promise.all(
      ['agent/ca.pem', '../secrets/management.token'].map((file) => server.exec('cat', file)),
    );
    const target = { port: await server.port('8501'), ca: ca!, token };
    await eventually('a leader', async () => (await httpsRequest(target, 'GET', '/readyz')).startsWith('ready'));
    return httpsRequest(target, method, path, body);
  }

  /** What a customer sees: whichever container of the shop answers. */
  async function page(): Promise<Page> {
    let error: unknown;
    for (const address of addresses)
      try {
        const answer = await fetch(`http://${address}:8080/`, { signal: AbortSignal.timeout(20_000) });
        if (answer.ok) return (await answer.json()) as Page;
        error = new Error(await answer.text());
      } catch (cause) {
        error = cause;
      }
    throw error;
  }

  beforeAll(async () => {
    execFileSync(process.execPath, [join(ROOT, SHOP, 'build.mjs')]);
    await engine('build', '--quiet', '--tag', 'examples/shop', join(ROOT, SHOP));
    await project.up();
  });
  beforeEach(async () => {
    addresses = await Promise.all((await containersOf('shop')).map((container) => container.address()));
    await eventually('the shop is open', page);
  });
  afterAll(() => project.down());

  it('its services find each other by HTTP and gRPC, and share the work', async () => {
    const seen = new Set<string>();
    const all = async (): Promise<boolean> => {
      const { catalog, stock } = (await page()).answeredBy;
      for (const container of [catalog, ...stock]) seen.add(container);
      return seen.size === 4;
    };
    await eventually('all containers have answered', all);
  });

  it('it takes its configuration live', async () => {
    await ask('PUT', '/v1/kv/config/shop/discount', '50');
    await eventually('the new price', async () => (await page()).products[0]?.price === '2.25 EUR');
  });

  it('one container orders new units, and customers buy them', async () => {
    const stocked = async (): Promise<boolean> => (await page()).products.every(({ units }) => units > 0);
    await eventually('units', stocked);
    const answer = await fetch(`http://${addresses[0]}:8080/orders/tea`, { method: 'POST' });
    expect(await answer.json()).toMatchObject({ taken: true });
  });

  it.each([...SERVERS, ...SERVICES])('it stays open when a container of %s is killed', async (service) => {
    const [victim] = await containersOf(service);
    const failures: unknown[] = [];
    let isOver = false;
    const customer = async (): Promise<void> => {
      while (!isOver) {
        await page().catch((error: unknown) => failures.push(error));
        await sleep(50);
      }
    };
    const visit = customer();
    await victim!.signal('SIGKILL');
    await sleep(5_000);
    await victim!.restart();
    isOver = true;
    await visit;
    expect(failures).toEqual([]);
  });

  it('a container that gets another address is found there', async () => {
    const [container] = await containersOf('catalog');
    const before = await container!.address();
    await project.readdress(container!);
    const after = await container!.address();
    expect(after).not.toBe(before);
    await eventually('the new address', async () => {
      const instances = await ask('GET', '/v1/health/service/catalog?passing');
      return instances.includes(`"${after}"`) && !instances.includes(`"${before}"`);
    });
  });

  it('when the container that orders new units is killed, another one does it', async () => {
    const buyer = (): Promise<string> => ask('GET', '/v1/kv/shop/purchasing?raw');
    const before = await eventually('a leader', buyer);
    const containers = await containersOf('stock');
    const hostnames = await Promise.all(
      containers.map((container) => engine('inspect', '--format', '{{.Config.Hostname}}', container.id)),
    );
    await containers[hostnames.indexOf(before)]!.signal('SIGKILL');
    await eventually('another leader', async () => (await buyer()) !== before);
  });
});
