import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspectConfig } from './inspect-config';

function warningsFor(hcl: string, bind = '127.0.0.1'): string {
  const directory = mkdtempSync(join(tmpdir(), 'consul-d-'));
  try {
    writeFileSync(join(directory, 'consul.hcl'), `data_dir = "/opt/consul" bind_addr = "${bind}"\n${hcl}`);
    const { problems, warnings } = inspectConfig([directory]);
    expect(problems).toEqual([]);
    return warnings.join('\n');
  } finally {
    rmSync(directory, { recursive: true });
  }
}

test('a changed default is named unless the files set the key, or it is only for servers', () => {
  const files = ['server = true', 'server = true performance { raft_multiplier = 1 }', ''];
  expect(files.map((hcl) => warningsFor(hcl).includes('raft_multiplier'))).toEqual([true, false, false]);
  expect(warningsFor('')).toContain("http_config.idle_timeout is unlimited; Consul's is 120s");
});

test('the scripts of checks, services and watches are named', () => {
  expect(warningsFor('')).not.toContain('tribune.service');
  const warnings = warningsFor(`enable_local_script_checks = true
    check { name = "a" args = ["sudo", "smartctl"] interval = "1m" }
    service { name = "web" check { args = ["/home/web/check"] interval = "1m" } }
    watches = [{ type = "nodes" args = ["/usr/bin/render", "/etc/hosts"] }]`);
  for (const script of ['sudo smartctl', '/home/web/check', '/usr/bin/render /etc/hosts'])
    expect(warnings).toContain(`/usr: ${script}`);
});

test('a mesh whose family would change is named', () => {
  const hcl = 'advertise_addr = "10.0.0.1"';
  expect(warningsFor(hcl, '[::]')).toContain('connect.address_family = "ipv6" keeps');
  expect(warningsFor(`${hcl} connect { address_family = "ipv6" }`, '[::]') + warningsFor(hcl)).not.toContain(
    'proxies get',
  );
});
