import { eventually, freePort } from '@tribune/testkit';
import type { AnsweringService } from '../../src/mesh/answering-service';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';
import { speedGoal } from '../../src/speed-goal';

/** How long after a change of an intention or of health its services notice it. Milliseconds. */
const NOTICE_MS = 2_000;
const SPLIT_REQUESTS = 2_000;
/** Four times the standard deviation of 10 % of 2,000. */
const SPLIT_TOLERANCE = 54;
const OUTAGE_MS = 10_000;

/** `web` calls `api`, of which there are two versions, and `backup`. All have Envoy as their sidecars. */
describe('services with Envoy as their sidecars', () => {
  let mesh: Mesh;
  let first: AnsweringService;
  let requests: Requests;
  const answers = (wanted: string): Promise<void> => mesh.answers(requests, wanted);
  const timeUntil = async (wanted: string): Promise<number> => {
    const beganMs = performance.now();
    await answers(wanted);
    return performance.now() - beganMs;
  };
  const setHealth = async (status: 'passing' | 'critical'): Promise<void> => {
    for (const id of ['api-1', 'api-2']) await mesh.setHealth(id, status);
  };

  beforeAll(async () => {
    mesh = await Mesh.start();
    const port = await freePort();
    requests = new Requests(port);
    await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
    first = await mesh.add({ name: 'api', id: 'api-1', meta: { version: '1' } });
    await mesh.add({ name: 'web', upstreams: { api: port } });
    await answers('api-1');
  });
  afterAll(async () => {
    requests.close();
    await mesh.stop();
  });

  it('the service learns who calls from a header', () => {
    expect(first.headers).toHaveProperty('x-forwarded-client-cert');
  });

  it('troubleshooting finds nothing wrong, and names an upstream that does not exist', async () => {
    expect(await mesh.troubleshoot('web', 'api')).toMatch(
      /✓ Healthy endpoints for .*\n ✓ Upstream resources are valid/,
    );
    expect(await mesh.troubleshoot('web', 'other')).toContain(' ! No listener for upstream "other"');
  });

  it('a service that is denied gets no answers after two seconds', async () => {
    const intention = { Kind: 'service-intentions', Name: 'api' };
    await mesh.entry({ ...intention, Sources: [{ Name: 'web', Action: 'deny' }] });
    const noticedMs = await timeUntil('403 RBAC: access denied');
    await mesh.entry({ ...intention, Sources: [{ Name: 'web', Action: 'allow' }] });
    await answers('api-1');
    speedGoal('the change of an intention in ms', noticedMs, NOTICE_MS);
  });

  it('what Envoy rejects is listed with its own message, and requests go on', async () => {
    const filter = { name: 'wrong', typedConfig: { '@type': 'type.googleapis.com/envoy.config.route.v3.Route' } };
    const listener = {
      ...{ '@type': 'type.googleapis.com/envoy.config.listener.v3.Listener', name: 'wrong' },
      address: { socketAddress: { address: '127.0.0.1', portValue: await freePort() } },
      filterChains: [{ filters: [filter] }],
    };
    const overrides = [{ Name: 'api', EnvoyListenerJSON: JSON.stringify(listener) }];
    await mesh.entry({ Kind: 'service-defaults', Name: 'web', UpstreamConfig: { Overrides: overrides } });
    const rejections = (): Promise<readonly Record<string, string>[]> => mesh.agent.http.json('/v1/connect/rejections');
    const [rejection] = await eventually('a rejection', async () => (await rejections()).length > 0 && rejections());
    expect(rejection).toMatchObject({ ProxyID: 'web-sidecar-proxy', Type: 'listeners' });
    expect(rejection!.Reason).toMatch(/Didn't find a registered implementation/);
    await mesh.agent.http.send('DELETE', '/v1/config/service-defaults/web');
    await eventually('its end', async () => (await rejections()).length === 0);
    await answers('api-1');
  });

  it('requests are split between versions as configured', async () => {
    await mesh.add({ name: 'api', id: 'api-2', meta: { version: '2' } });
    const subset = (version: string): object => ({ Filter: `Service.Meta.version == ${version}` });
    await mesh.entry({ Kind: 'service-resolver', Name: 'api', Subsets: { v1: subset('1'), v2: subset('2') } });
    const part = (Weight: number, ServiceSubset: string): object => ({ Weight, ServiceSubset });
    await mesh.entry({ Kind: 'service-splitter', Name: 'api', Splits: [part(0, 'v1'), part(100, 'v2')] });
    await answers('api-2');
    await mesh.entry({ Kind: 'service-splitter', Name: 'api', Splits: [part(90, 'v1'), part(10, 'v2')] });
    await answers('api-1');
    const counts = await requests.many(SPLIT_REQUESTS);
    expect([...counts.keys()].sort()).toEqual(['api-1', 'api-2']);
    expect(Math.abs(counts.get('api-2')! - SPLIT_REQUESTS / 10)).toBeLessThan(SPLIT_TOLERANCE);
  });

  it('another service takes over within two seconds when no instance is healthy', async () => {
    await mesh.add({ name: 'backup' });
    await mesh.agent.http.send('DELETE', '/v1/config/service-splitter/api');
    await mesh.entry({ Kind: 'service-resolver', Name: 'api', Failover: { '*': { Service: 'backup' } } });
    const takeOver = async (): Promise<number> => {
      await setHealth('critical');
      const noticedMs = await timeUntil('backup');
      await setHealth('passing');
      await answers('api-1');
      await answers('api-2');
      return noticedMs;
    };
    // The first time also waits until the proxy of `backup` has started.
    await takeOver();
    speedGoal('the failover in ms', await takeOver(), NOTICE_MS);
  });

  it('requests go on while the servers are away, and changes arrive afterwards', async () => {
    const back = new AbortController();
    const counted = requests.until(back.signal);
    await mesh.agent.kill();
    await new Promise((resolve) => setTimeout(resolve, OUTAGE_MS));
    await mesh.agent.start().ready();
    back.abort();
    expect([...(await counted).keys()].sort()).toEqual(['api-1', 'api-2']);
    await setHealth('critical');
    await answers('backup');
  });
});
