// Each artifact is installed and secured by the pages of Get started, and then passes the checklist. The tests run in this order.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { run } from '../../src/client-program';
import { CHECKLIST, CHECKLIST_SETTINGS, WORKERS } from '../../src/lab/checklist';
import { READS, unexpected } from '../../src/lab/hosts/application';
import { ADD_SERVICE, ARTIFACTS, bootWithReleases, installation, WITH_NODE } from '../../src/lab/hosts/artifacts';
import { Reader, START_OVER } from '../../src/lab/hosts/reader';
import { prints } from '../../src/lab/shell';
import { ManualBlocks } from '../../src/manual-blocks';

const blocks = new ManualBlocks();
const SINGLE = '# On a single machine';
const API = 'http://127.0.0.1:8500';
const FROM_GIT = { prepare: WITH_NODE, install: `cp -a /mnt/git/* /usr/local/\n${ADD_SERVICE}` };

/** The build needs the npm registry, which a host does not reach. The hosts get the installed files. */
async function installFromGit(prefix) {
  const page = readFileSync(join(ROOT, 'docs/get-started/install.md'), 'utf8');
  const [command] = /npm install [^`\n]*git\+(?=<address>)/.exec(page);
  await run('sh', ['-c', `${command}"file://$0" --prefix "$1"`, ROOT, prefix], { cwd: tmpdir() });
}

describe.each(Object.entries({ ...ARTIFACTS, 'an installation from git': FROM_GIT }))('%s', (_name, artifact) => {
  let git, cluster, first, web, application, reader;

  beforeAll(async () => {
    git = mkdtempSync(join(tmpdir(), 'tribune-from-git-'));
    if (artifact === FROM_GIT) await installFromGit(git);
    ({ first, web } = cluster = await bootWithReleases({ git }));
    reader = new Reader(cluster);
    await cluster.onAll(installation(artifact));
    await first.run(blocks.claim('install', 'sha256sum'));
  });
  afterAll(async () => {
    await cluster?.lab.dispose();
    rmSync(git, { recursive: true });
  });

  async function expectCluster() {
    await cluster.healthy();
    await prints(first, 'tribune operator raft list-peers', /( true .*\n.*){3}/);
    await prints(first, 'tribune members', /( alive .*\n.*){4}/);
    for (const host of [first, web]) expect(await host.run(`curl -sf ${API}/ui/`)).toContain('name="settings"');
  }

  test('the tutorial', async () => {
    await first.start('dev', 'exec tribune agent -dev');
    await prints(first, `curl -s ${API}/readyz`, /^ready/);
    expect(await first.run(blocks.claim('tutorial'))).toMatch(/"Port": 8080.*no database.*^blue$.*green.*done/ms);
    await first.run('systemctl stop dev');
  });

  test('a single server, and the start over', async () => {
    expect(await first.run(blocks.claim('cluster', SINGLE))).toContain('Success! Data written to: color');
    await first.run(`${START_OVER}; rm management.token`);
  });

  test('the cluster guide ends with three servers, a client agent, a service and the web UI', async () => {
    await reader.follow(blocks.of('cluster').filter((script) => !script.startsWith(SINGLE)));
    await expectCluster();
  });

  test('the production guide ends with a backup and a scrape of all agents', async () => {
    await reader.follow(blocks.of('production'));
    application = await cluster.applicationOn(web);
    const failures = await application.during(async () => {
      for (const server of cluster.servers) {
        await server.write('/etc/tribune.d/checklist.json', { ...CHECKLIST_SETTINGS, enable_syslog: true });
        await server.run(`${blocks.claim('migrate', 'ping_group_range')}\nsystemctl restart tribune`);
        await prints(server, `curl -s ${API}/readyz`, /^ready/);
        await cluster.healthy();
      }
    });
    expect(unexpected(failures)).toEqual([]);
    expect(await web.run(`curl -s -X PUT ${API}/v1/kv/color`)).toContain('Permission denied');
    await prints(web, 'cat /var/log/tribune/audit.json', /\/v1\/kv\/color/);
    expect(await first.run('tribune info')).toMatch(/encrypted = true/);
    await web.start('scrape', 'exec prometheus --config.file=scrape.yaml');
    await prints(web, `promtool query instant http://127.0.0.1:9090 'sum(up)'`, /=> 4 /);
    await web.run('systemctl stop scrape');
    expect(await first.run('tribune snapshot restore backup.snap')).toContain('Restored');
  });

  test('systemd holds the sockets, so the restart of a client agent or a server fails no request', async () => {
    await cluster.healthy();
    expect(await application.during(() => web.run('systemctl restart tribune'))).toEqual([]);
    const server = cluster.servers[1];
    const restart = () => server.run('systemctl restart tribune').then(() => cluster.healthy());
    expect(await (await cluster.applicationOn(server)).during(restart, READS)).toEqual([]);
  });

  test('the reboot of a server fails no request', async () => {
    await first.write('/etc/tribune.d/workers.json', WORKERS);
    expect(unexpected(await application.during(() => first.reboot().then(() => cluster.healthy())))).toEqual([]);
  });

  test.each(Object.entries(CHECKLIST))('%s', (_check, check) =>
    check({ shell: first, address: first.address, caFile: '/var/lib/tribune/ca.pem', log: () => first.journal() }),
  );

  test('it writes to syslog', () => prints(first, 'journalctl _TRANSPORT=syslog', /agent running/));

  test('the client agent rejoins after a reboot', async () => {
    await web.reboot();
    await expectCluster();
  });

  test('the watchdog restarts an agent that hangs, and no other', async () => {
    await web.run('systemctl kill --signal=STOP --kill-who=main tribune');
    await prints(web, 'journalctl --unit=tribune', /Watchdog timeout/);
    await cluster.healthy();
    expect(await Promise.all(cluster.hosts.map((host) => host.property('NRestarts')))).toEqual(['0', '0', '0', '1']);
  });
});
