import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { describeClient, goProgram, RunningClient } from '../../src/client-program';

const TEMPLATE = `color {{ key "app/color" }}
{{ range ls "app" }}{{ .Key }} {{ end }}
{{ range service "web" }}{{ .Address }}:{{ .Port }} {{ end }}
{{ range nodes }}{{ .Node }} {{ end }}`;

describeClient('consul-template 0.41.1', ['go'], () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-template-'));
  let cluster: ProcessCluster;
  let client: RunningClient;

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(async () => {
    await client?.stop();
    await cluster.dispose();
    rmSync(folder, { recursive: true });
  });

  async function rendered(text: string): Promise<void> {
    await eventually(text, async () => readFileSync(join(folder, 'out'), 'utf8') === text).catch((error: Error) => {
      throw new Error(`${error.message}\n${client.output}`, { cause: error });
    });
  }

  test('writes a file again when keys, services and their health change', async () => {
    const program = await goProgram('github.com/hashicorp/consul-template@v0.41.1');
    const [first, second] = cluster.servers;
    await first!.http.put('/v1/kv/app/color', 'blue');
    const service = { Name: 'web', Address: '10.0.0.7', Port: 80, Check: { TTL: '10m', Status: 'passing' } };
    await first!.http.put('/v1/agent/service/register', service);
    writeFileSync(join(folder, 'in'), TEMPLATE);
    const files = `-template=${join(folder, 'in')}:${join(folder, 'out')}`;
    client = new RunningClient(program, [`-consul-addr=127.0.0.1:${second!.ports.http}`, files]);

    await rendered('color blue\ncolor \n10.0.0.7:80 \ns0 s1 s2 ');
    await first!.http.put('/v1/kv/app/color', 'red');
    await rendered('color red\ncolor \n10.0.0.7:80 \ns0 s1 s2 ');
    await first!.http.put('/v1/kv/app/size', '7');
    await first!.http.put('/v1/agent/check/fail/service:web');
    await rendered('color red\ncolor size \n\ns0 s1 s2 ');
  });
});
