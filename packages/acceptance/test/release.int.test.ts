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
  const options = { cwd: join(ROOT, 'packages/tooling/release'), encoding: 'utf8' };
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
  const options = { cwd: join(ROOT, 'packages/tooling/release'), encoding: 'utf8' };
  const args = ['--input-type=module', '-e', script, manifest('0.1.0', '^0.1.0'), version];
  expect(execFileSync(process.execPath, args, options).trim()).toBe(manifest(version, range));
});

onLinux('its executables').test('a release stops at an artefact that does not start', () => {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-artefacts-'));
  const name = `tribune-1.0.0-linux-${process.arch}`;
  writeFileSync(join(directory, name), '#!/bin/sh\necho require is not defined; exit 1\n', { mode: 0o755 });
  const script = `import { tryPackages } from './trial.mjs'; await tryPackages(process.argv[1]);`;
  const options = { cwd: join(ROOT, 'packages/tooling/release'), encoding: 'utf8' };
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script, directory], options);
  rmSync(directory, { recursive: true });
  expect(stderr).toContain(`${name} did not store a key:\nrequire is not defined`);
});
