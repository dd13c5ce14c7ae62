import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';

const PACKAGE = resolve(__dirname, '..');
const run = (...argv: string[]): string =>
  execFileSync(process.execPath, argv, { cwd: PACKAGE, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

test.each(['api-types', 'proto-types'])('what bin/%s.mjs makes is current', (name) => {
  run(`bin/${name}.mjs`, '--check');
});

test('the API reference can be made', () => {
  run('node_modules/typedoc/bin/typedoc', '--emit', 'none', '--disableSources');
});
