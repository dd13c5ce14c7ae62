import { readFileSync } from 'node:fs';
import { join } from 'node:path';

test('no key is copied into AgentConfig under another name: its use reads config.keys', () => {
  const source = readFileSync(join(__dirname, 'build-config.ts'), 'utf8');
  // `log` is one value, which differs between the agent and its processes.
  expect(source.replace(/function buildLog[^]*?\n}/, '').match(/^ {4}\w+: !?given\.[\w.]+,$/gm) ?? []).toEqual([]);
});
