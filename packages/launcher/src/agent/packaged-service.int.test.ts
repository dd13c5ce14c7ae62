import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadConfig, parseFlags } from '@tribune/config';
import { fileFindings, restrictedScripts } from './packaged-service';

const directory = mkdtempSync(join(tmpdir(), 'packaged-'));
const file = join(directory, 'probe');
writeFileSync(file, '#!/bin/sh\nif ping -c1 db; then exit 0; fi\n');
afterAll(() => rmSync(directory, { recursive: true }));

const check = (...args) =>
  `enable_local_script_checks = true check { name = "a" args = ${JSON.stringify(args)} interval = "1m" }`;
const configOf = (hcl) => loadConfig(parseFlags(['-data-dir=/opt/consul', '-bind=127.0.0.1', '-hcl', hcl]));

test.each([
  ['log_file', `log_file = "${directory}/new/"`, 'write', directory],
  ['pid_file', `pid_file = "${file}"`, 'write', file],
  ['audit', `audit { enabled = true sink "a" { path = "${file}" rotate_bytes = 100 } }`, 'write', directory],
  ['addresses', `addresses { http = "unix://${directory}/s" }`, 'write', directory],
  ['acl.token_files', `acl { token_files { agent = "${file}" } }`, 'read', file],
  ['args', check(file), 'run', file],
])('%s blocks the migration if the user lacks a right, and warns if that is unknown', (key, hcl, access, path) => {
  const findings = (rights) => fileFindings(configOf(hcl), 'tribune', rights);
  expect(findings((_, asked) => asked !== path).problems).toEqual([
    `${key}: the user tribune cannot ${access} ${path}`,
  ]);
  expect(findings(() => true).problems).toEqual([]);
  expect(findings(undefined).warnings.join()).toContain(`${key}: the user tribune must be able to ${access}`);
});

test.each([
  ['/opt/consul/pid', []],
  ['/etc/consul.d/pid', ['pid_file: tribune.service makes /etc/consul.d/pid read-only']],
  ['/home/consul/pid', ['pid_file: tribune.service hides /home/consul/pid from the agent']],
])('the restrictions of the unit are named for %s', (path, warnings) => {
  expect(fileFindings(configOf(`pid_file = "${path}"`), 'tribune', () => true)).toEqual({ problems: [], warnings });
});

test('ping is found in commands and in the scripts that they run', () => {
  const commands = [['ping', 'db'], ['sh', '-c', 'true && /bin/ping6 db'], [file], ['sh', file], ['check-shipping']];
  const found = commands.map((args) => restrictedScripts(configOf(check(...args)))[0].includes('runs ping'));
  expect(found).toEqual([true, true, true, true, false]);
});
