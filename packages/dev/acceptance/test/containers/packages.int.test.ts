import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { Resolver } from 'node:dns/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, ROOT } from '@tribune/testkit';
import { Container } from '../../src/containers/container';

const IMAGE = 'node:26-bookworm-slim';
/** `dist/packages` can also hold the packages for the other processor. */
const DEB = `/packages/tribune_*_${process.arch === 'x64' ? 'amd64' : process.arch}.deb`;
const ARCHIVE = `/packages/tribune-*-${process.arch}.tar.gz`;
const made = join(ROOT, 'dist/packages');
const script = join(ROOT, 'packages/dev/tooling/bin/package.mjs');
const make = (...words: string[]): Buffer => execFileSync(process.execPath, [script, ...words], { stdio: 'pipe' });

let packages: string;
let container: Container;
beforeAll(() => {
  make('npm', 'consul', process.arch);
  packages = mkdtempSync(join(tmpdir(), 'packages-'));
  cpSync(made, packages, { recursive: true });
});
afterAll(() => rmSync(packages, { recursive: true }));
afterEach(() => container?.remove());

/** A clean system without a network. */
async function start(...options: string[]): Promise<void> {
  const all = ['--volume', `${packages}:/packages:ro`, '--entrypoint', 'sleep', ...options];
  container = await Container.run(IMAGE, { command: ['infinity'], options: all });
}

const sh = (command: string): Promise<string> => container.exec('sh', '-c', command);

/** A system that has no Node. */
const removeNode = (): Promise<string> => sh('rm /usr/local/bin/node');

async function agentAnswers(): Promise<void> {
  await eventually('a read', () => sh('tribune kv export').then(() => true));
  expect(await sh('tribune kv put color blue')).toMatch(/^Success/);
}

test('the Debian package: install, use, upgrade, remove, purge', async () => {
  await start('--publish', '127.0.0.1::8600/udp');
  await removeNode();
  const [first] = /cp \/usr.*/.exec(await sh(`dpkg --install ${DEB} /packages/tribune-consul_*.deb`))!;
  await sh(first);
  expect(await sh('tribune validate /etc/tribune.d')).toContain('Configuration is valid!');
  await sh(
    `setsid runuser -u tribune -- tribune agent -config-dir=/etc/tribune.d -pid-file=/tmp/pid -client=0.0.0.0 >/tmp/log 2>&1 &`,
  );
  await agentAnswers();
  expect(await sh('consul kv get color')).toBe('blue');

  await sh('tribune services register -name=web -address=10.0.0.7 -port=80');
  const resolver = new Resolver({ timeout: 10_000 });
  resolver.setServers([`127.0.0.1:${await container.port('8600/udp')}`]);
  await eventually('web in DNS', () => resolver.resolve4('web.service.consul').catch(() => undefined));

  await sh('echo \'datacenter = "dc7"\' >> /etc/tribune.d/tribune.hcl');
  await sh(`dpkg --install ${DEB}`);
  expect(await sh('tail -1 /etc/tribune.d/tribune.hcl; stat -c "%U:%G %a" /etc/tribune.d')).toBe(
    'datacenter = "dc7"\nroot:tribune 2750',
  );

  await sh('pid=$(cat /tmp/pid); kill $pid; while kill -0 $pid 2>/dev/null; do sleep 0.1; done');
  await sh('dpkg --remove tribune-consul tribune');
  expect(await sh('ls /etc/tribune.d /var/lib/tribune')).toMatch(/tribune\.hcl[^]*node-id/);
  await sh('dpkg --purge tribune tribune-consul');
  expect(await sh("find / -xdev -name '*tribune*' -not -path '/proc/*' -not -path '/packages/*'")).toBe('');
});

test('the npm package runs with npx, and installs, without a network or a compiler', async () => {
  await start('--network', 'none');
  await sh('cd /packages && setsid npx ./tribune-*.tgz agent -dev >/tmp/log 2>&1 &');
  await sh('npm install --global /packages/tribune-*.tgz');
  await agentAnswers();
  expect(await sh('tribune members')).toMatch(/alive +server/);
});

test('the archive runs from any folder, also through a link', async () => {
  await start('--network', 'none');
  await removeNode();
  await sh(`mkdir "/opt/my tools"; tar -xf ${ARCHIVE} -C "/opt/my tools"`);
  await sh('ln -s "/opt/my tools"/tribune-*/bin/tribune /usr/local/bin/tribune');
  await sh('setsid tribune agent -dev >/tmp/log 2>&1 &');
  await agentAnswers();
  expect(await sh('tribune version')).toMatch(/\nRevision [0-9a-f]{8}/);
});

test('the same commit gives the same bytes', () => {
  make('npm', 'consul');
  expect(readFileSync(join(made, 'SHA256SUMS'), 'utf8')).toBe(readFileSync(join(packages, 'SHA256SUMS'), 'utf8'));
});
