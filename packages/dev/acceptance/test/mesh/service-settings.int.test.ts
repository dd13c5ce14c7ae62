import { eventually, freePort } from '@tribune/testkit';
import { AnsweringService } from '../../src/mesh/answering-service';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

/** `web` calls `api`. */
describe('settings of a service', () => {
  let mesh: Mesh;
  let client: Requests;
  const defaults = (settings: object): Promise<void> =>
    mesh.entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http', ...settings });
  const hasCounted = (statistic: RegExp): Promise<boolean> =>
    eventually(
      String(statistic),
      async () =>
        (await client.one()) === 'api' && statistic.test(await mesh.admin('sidecar of api', '/stats/prometheus')),
    );

  beforeAll(async () => {
    mesh = await Mesh.start();
    const TLSMinVersion = 'TLSv1_3';
    await mesh.entry({ Kind: 'mesh', TLS: { Incoming: { TLSMinVersion }, Outgoing: { TLSMinVersion } } });
    await defaults({});
    const port = await freePort();
    await mesh.add({ name: 'api' });
    await mesh.add({ name: 'web', upstreams: { api: port } });
    client = new Requests(port);
    await mesh.answers(client, 'api');
  });
  afterAll(async () => {
    client.close();
    await mesh.stop();
  });

  it('with TLS 1.3, keys are exchanged in a way that quantum computers do not break', async () => {
    expect(await mesh.admin('sidecar of api', '/stats')).toMatch(/ssl\.curves\.X25519MLKEM768: [1-9]/);
  });

  it('a limit of requests only counts in a dry run, and refuses afterwards', async () => {
    const Routes = [{ PathPrefix: '/free', RequestsPerSecond: 1000 }];
    const limit = (DryRun: boolean) =>
      defaults({ RateLimits: { InstanceLevel: { RequestsPerSecond: 1, Routes, DryRun } } });
    await limit(true);
    await hasCounted(/^envoy_http_local_rate_limit_rate_limited\{.*\} [1-9]/m);
    expect([...(await client.many(10)).keys()]).toEqual(['api']);
    await limit(false);
    await mesh.answers(client, '429 local_rate_limited');
    expect([await client.one('/free'), await client.one('/free')]).toEqual(['api', 'api']);
  });

  it('Envoy accepts extensions for authorization and logs with their default settings', async () => {
    const authorizer = await AnsweringService.start('yes');
    const Target = { URI: `127.0.0.1:${authorizer.port}` };
    const extension = (name: string, Config: object) => ({ Name: `builtin/${name}`, Arguments: { Config } });
    const EnvoyExtensions = [
      extension('ext-authz', { HttpService: { Target } }),
      extension('otel-access-logging', { GrpcService: { Target }, RetryPolicy: { NumRetries: 1 } }),
    ];
    await defaults({ EnvoyExtensions });
    await hasCounted(/^envoy_http_ext_authz_\w*ok\{.*\} [1-9]/m).finally(() => authorizer.stop());
    expect(mesh.deprecations).toEqual([]);
  });
});
