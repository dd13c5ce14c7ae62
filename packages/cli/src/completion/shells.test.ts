import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onPosix } from '@tribune/testkit';
import { FakeTerminal } from '../../test/fake-terminal';
import { changeShells } from './shells';

let home: string;
beforeEach(() => (home = mkdtempSync(join(tmpdir(), 'shells-'))));
afterEach(() => rmSync(home, { recursive: true }));

const read = (name: string): string => readFileSync(join(home, name), 'utf8');

function change(flag: string, program = '/usr/bin/tribune') {
  const terminal = new FakeTerminal({ env: { HOME: home } });
  return { code: changeShells(flag, terminal, program), stdout: terminal.stdout, stderr: terminal.stderr };
}

onPosix('its shells').test('installs for each shell that the user has, once, and removes it again', () => {
  writeFileSync(join(home, '.profile'), 'umask 022\n');
  writeFileSync(join(home, '.zshrc'), '');
  mkdirSync(join(home, '.config/fish'), { recursive: true });
  expect(change('-autocomplete-install')).toMatchObject({ code: 0, stderr: '' });
  expect(read('.profile')).toBe('umask 022\n\ncomplete -o default -C /usr/bin/tribune tribune\n');
  expect(read('.zshrc')).toContain('complete -o default -o nospace -C /usr/bin/tribune tribune\n');
  expect(read('.config/fish/completions/tribune.fish')).toContain('set -l found (/usr/bin/tribune)\n');

  const again = change('--autocomplete-install');
  expect(again).toMatchObject({ code: 1, stdout: '' });
  expect(again.stderr).toContain(`Completion is already installed in ${home}/.profile.\n`);

  expect(change('-autocomplete-uninstall')).toMatchObject({ code: 0, stderr: '' });
  expect(read('.profile')).toBe('umask 022\n\n');
  expect(() => read('.config/fish/completions/tribune.fish')).toThrow('ENOENT');
  expect(change('-autocomplete-uninstall').code).toBe(1);
});

test('a link named consul gets completion of its own; a path with a space is quoted', () => {
  writeFileSync(join(home, '.bashrc'), '');
  change('-autocomplete-install', '/opt/my tools/consul');
  expect(read('.bashrc')).toContain(String.raw`-C ''\''/opt/my tools/consul'\''' consul`);
});

test('without a shell to install for, the message names the folder', () => {
  expect(change('-autocomplete-install')).toEqual({
    code: 1,
    stdout: '',
    stderr: `There is no start-up file of bash, zsh or fish in ${home}.\n`,
  });
});
