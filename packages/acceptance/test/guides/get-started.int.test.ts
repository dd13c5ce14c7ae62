import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, ROOT } from '@tribune/testkit';
import { ManualBlocks } from '../../src/manual-blocks';
import { TemporaryMachines, type TemporaryMachine } from '../../src/temporary-machines';

const blocks = new ManualBlocks();
const ADDRESSES = { 'server-1': '10.0.0.11', 'server-2': '10.0.0.12', 'server-3': '10.0.0.13', 'web-1': '10.0.0.21' };
const PLACES: Readonly<Record<string, RegExp>> = { 'each server': /^server-/, 'each machine': /./ };
const SINGLE = '# On a single machine';
const FROM_GIT = join(process.env.TRIBUNE_GUIDES!, '.from-git');
const API = 'http://127.0.0.1:8500';

const installation = (text: string, withService = true): string =>
  blocks.claim('install', text) + (withService ? blocks.claim('install', 'useradd') : '');
const INSTALLATIONS = {
  'the Debian package': installation('apt install', false),
  'the RPM': installation('dnf install', false),
  'the single executable': installation('install tribune-'),
  'the archive': installation('mkdir /opt/tribune'),
  'the npm package': installation('npm install'),
  'an installation from git': `cp -a /mnt/release/.from-git/. /usr/local/\n${blocks.claim('install', 'useradd')}`,
};

/** The build needs the npm registry, which a temporary machine does not reach. The machines get the installed files. */
function installFromGit(): void {
  const page = readFileSync(join(ROOT, 'docs/get-started/install.md'), 'utf8');
  const [command] = /npm install [^`\n]*git\+(?=<address>)/.exec(page)!;
  mkdirSync(FROM_GIT);
  execFileSync('sh', ['-c', `${command}"file://$0" --prefix "$1"`, ROOT, FROM_GIT], { cwd: tmpdir(), stdio: 'pipe' });
}
afterAll(() => rmSync(FROM_GIT, { recursive: true, force: true }));

const inBackground = (command: string): string => `${command} > /dev/null 2>&1 &`;
const prints = (machine: TemporaryMachine, script: string, expected: RegExp): Promise<unknown> =>
  eventually(script, async () => {
    expect(await machine.run(script)).toMatch(expected);
    return true;
  });

async function takeTutorial(machine: TemporaryMachine): Promise<void> {
  await machine.run(`${inBackground('tribune agent -dev')}\necho $! > /run/dev.pid`);
  await prints(machine, `curl -s ${API}/readyz`, /^ready/);
  expect(await machine.run(blocks.claim('tutorial'))).toMatch(/"Port": 8080.*no database.*^blue$.*green.*done/ms);
  await machine.run('kill -INT $(cat /run/dev.pid); tail --pid=$(cat /run/dev.pid) -f /dev/null');
}

describe.each(Object.entries(INSTALLATIONS))('with %s', (way, install) => {
  const network = new TemporaryMachines(process.env.TRIBUNE_GUIDES!);
  const machines: TemporaryMachine[] = [];
  let first: TemporaryMachine;
  let web: TemporaryMachine;

  beforeAll(async () => {
    if (way.endsWith('git')) installFromGit();
    for (const [name, address] of Object.entries(ADDRESSES)) machines.push(await network.add(name, address));
    [first, web] = [machines[0]!, machines[3]!];
    await first.run(blocks.claim('install', 'sha256sum'));
    for (const machine of machines) await machine.run(install);
    await web.run(inBackground('python3 -m http.server 8080 --directory /mnt/tools'));
  });
  afterAll(() => network.dispose());

  /** Runs each block where its first line says. Like a reader, it waits for an election before it goes on. */
  async function follow(page: string): Promise<void> {
    for (const script of blocks.of(page).filter((one) => !one.startsWith(SINGLE))) {
      const place = /^# On (.*)/.exec(script)![1]!;
      const chosen = machines.filter(({ name }) => PLACES[place]?.test(name) ?? name === place);
      expect(chosen).not.toEqual([]);
      for (const machine of chosen) await machine.run(script);
      if (/systemctl (enable|restart)/.test(script))
        for (const server of machines.slice(0, 3)) await prints(server, `curl -s ${API}/readyz`, /^ready/);
    }
  }

  async function expectCluster(): Promise<void> {
    await prints(first, 'tribune operator raft list-peers', /( true .*\n.*){3}/);
    await prints(first, 'tribune members', /( alive .*\n.*){4}/);
    for (const machine of [first, web]) {
      await prints(machine, 'dig @127.0.0.1 -p 8600 web.service.consul +short', /^10\.0\.0\.21$/m);
      expect(await machine.run(`curl -sf ${API}/ui/`)).toContain('name="settings"');
    }
  }

  test('the tutorial', () => takeTutorial(first));

  test('the cluster guide ends with three servers, a client agent, a service and the web UI', async () => {
    await follow('cluster');
    await expectCluster();
  });

  test('the checklist ends with TLS, ACLs, an audit log, a backup and a scrape', async () => {
    await follow('production');
    await expectCluster();
    expect(await web.run(`curl -s -X PUT ${API}/v1/kv/color`)).toContain('Permission denied');
    await prints(web, 'cat /var/log/tribune/audit.json', /\/v1\/kv\/color/);
    expect(await first.run('tribune info')).toMatch(/encrypted = true/);
    await web.run(inBackground('prometheus --config.file=scrape.yaml'));
    const query = 'promtool query instant http://127.0.0.1:9090';
    await prints(web, `${query} 'sum(up)'`, /=> 3 /);
    expect(await first.run('tribune snapshot restore backup.snap')).toContain('Restored');
  });
});

test.each(['the Debian package', 'the RPM'] as const)('a single server from %s', async (name) => {
  const network = new TemporaryMachines(process.env.TRIBUNE_GUIDES!);
  try {
    const machine = await network.add('single', '10.0.0.11');
    const script = INSTALLATIONS[name] + blocks.claim('cluster', SINGLE);
    expect(await machine.run(script)).toContain('Success! Data written to: color');
  } finally {
    await network.dispose();
  }
});
