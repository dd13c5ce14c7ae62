import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { condaProgram, describeClient, run } from '../../src/client-program';

/** Each run replaces one resource, and writes down when it begins and ends. */
const configuration = (port: number, log: string): string => `
terraform {
  backend "consul" {
    address = "127.0.0.1:${port}"
    scheme  = "http"
    path    = "tofu/state"
  }
}
variable "run" {}
resource "terraform_data" "work" {
  triggers_replace = var.run
  provisioner "local-exec" {
    command = "echo \${var.run} >> ${log}; sleep 1; echo \${var.run} >> ${log}"
  }
}
output "last" {
  value = terraform_data.work.triggers_replace
}
`;

describeClient("OpenTofu's backend consul", ['tofu', 'micromamba'], () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-tofu-'));
  const log = join(folder, 'log');
  let cluster: ProcessCluster;
  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(async () => {
    await cluster.dispose();
    rmSync(folder, { recursive: true });
  });

  test('two runs at the same time change the state one after the other', async () => {
    const environment = await condaProgram('tofu', 'opentofu=1.11.5');
    const runs = ['a', 'b'].map((name, i) => ({ name, cwd: join(folder, name), port: cluster.servers[i]!.ports.http }));
    for (const { cwd, port } of runs) {
      mkdirSync(cwd);
      writeFileSync(join(cwd, 'main.tf'), configuration(port, log));
      await run('tofu', ['init', '-no-color'], { cwd, environment });
    }
    const apply = ['apply', '-no-color', '-auto-approve', '-lock-timeout=5m'];
    await Promise.all(runs.map(({ name, cwd }) => run('tofu', [...apply, `-var=run=${name}`], { cwd, environment })));

    const order = readFileSync(log, 'utf8').split('\n');
    expect([order[0], order[2]].sort()).toEqual(['a', 'b']);
    expect(order).toEqual([order[0], order[0], order[2], order[2], '']);
    for (const { cwd } of runs)
      expect(await run('tofu', ['output', '-raw', 'last'], { cwd, environment })).toBe(order[2]);
    expect(await cluster.servers[2]!.http.json('/v1/kv/tofu/?keys')).toEqual(['tofu/state']);
  });
});
