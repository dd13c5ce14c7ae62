import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AgentProcess, onLinux, ROOT, TRIBUNE } from '@tribune/testkit';

test('the command and the agent name the same build', async () => {
  const printed = execFileSync(process.execPath, [TRIBUNE, 'version', '-format=json'], { encoding: 'utf8' });
  const { Version, Revision, Implementation } = JSON.parse(printed);
  const agent = await (await AgentProcess.create('version', {})).start('-dev').ready();
  try {
    expect(await agent.http.json('/v1/agent/version')).toMatchObject({
      SHA: Revision,
      HumanVersion: `${Version}+tribune.${Implementation.Version.replace('+', '.')}`,
    });
  } finally {
    await agent.dispose();
  }
});

function dated(heading, current, version) {
  const changelog = `## [Unreleased]\n\n### ${heading}\n\n- A change.\n\n## [${current}]\n\n### Breaking\n\n- An old one.\n`;
  const script = `import { datedChangelog } from './changelog.mjs'; console.log(datedChangelog(...process.argv.slice(1)));`;
  const options = { cwd: join(ROOT, 'packages/dev/tooling/release'), encoding: 'utf8' };
  return spawnSync(process.execPath, ['--input-type=module', '-e', script, changelog, current, version], options);
}

test.each([
  ['Added', '0.1.0', '0.1.1'],
  ['Breaking', '0.1.0', '0.2.0'],
  ['Breaking', '1.4.0', '2.0.0'],
])('changes under %s can be released after %s as %s', (heading, current, version) => {
  expect(dated(heading, current, version).stdout).toContain(`## [Unreleased]\n\n## [${version}] - `);
});

test.each([
  ['0.1.0', '0.1.1'],
  ['1.4.0', '1.5.0'],
])('breaking changes cannot be released after %s as %s', (current, version) => {
  expect(dated('Breaking', current, version).stderr).toContain('lists changes under "Breaking", so the version cannot');
});

test.each([
  ['0.1.1', '^0.1.0'],
  ['0.2.0', '^0.1.0 || ^0.2.0'],
])('the release of %s keeps the earlier versions in a peer range', (version, range) => {
  const manifest = (own, client) =>
    JSON.stringify({ version: own, peerDependencies: { '@tribune/client': client } }, null, 2);
  const script = `import { versionedManifest } from './manifest.mjs'; console.log(versionedManifest(...process.argv.slice(1)));`;
  const options = { cwd: join(ROOT, 'packages/dev/tooling/release'), encoding: 'utf8' };
  const args = ['--input-type=module', '-e', script, manifest('0.1.0', '^0.1.0'), version];
  expect(execFileSync(process.execPath, args, options).trim()).toBe(manifest(version, range));
});

onLinux('a shell script in place of npm').test('a release stops if its packages fail the checklist', () => {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-artefacts-'));
  const programs = { git: 'printf "## [1.0.0]\\n\\n- A change.\\n" > CHANGELOG.md', npm: '[ "$2" != test:hosts ]' };
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(directory, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const script = `import { makeArtefacts } from './artefacts.mjs'; await makeArtefacts('1.0.0', { skipsImages: true });`;
  const env = { ...process.env, PATH: `${directory}:${process.env.PATH}` };
  const options = { cwd: join(ROOT, 'packages/dev/tooling/release'), encoding: 'utf8', env };
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], options);
  rmSync(directory, { recursive: true });
  expect(stderr).toContain('test:hosts -- checklist upgrade` failed');
});
