import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { keysForRestart, takenOver } from '../agent/reload';
import { loadConfig } from './load-config';
import { parseFlags } from './load/flags';
import { agentFields, leavesOf, valueAt } from './schema/agent-fields';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (json: object) =>
  loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1']), machine, JSON.stringify(json));

test('a key of the schema reaches its use, and a reload either takes it over or names it', () => {
  const running = load({});
  const durations = leavesOf(agentFields).filter(
    ({ leaf }) => leaf.expects === 'duration' && leaf.support.kind === 'served' && leaf.replacedBy === undefined,
  );
  expect(durations.length).toBeGreaterThan(20);
  for (const { path } of durations.filter((one) => !one.path[0].startsWith('gossip_'))) {
    const next = load(path.reduceRight((value, key) => ({ [key]: value }), '9h'));
    expect(valueAt(next.keys, path)).toBe(9 * 3_600_000);
    const reloaded = takenOver(running, next);
    const isTakenOver = valueAt(reloaded.keys, path) === valueAt(next.keys, path);
    expect(keysForRestart(reloaded, next)).toEqual(isTakenOver ? [] : [path.join('.')]);
  }
});

test('no key is copied into AgentConfig under another name: its use reads config.keys', () => {
  const source = readFileSync(join(__dirname, 'build/build-config.ts'), 'utf8');
  // `log` is one value, which differs between the agent and its processes.
  expect(source.replace(/function buildLog[^]*?\n}/, '').match(/^ {4}\w+: !?given\.[\w.]+,$/gm) ?? []).toEqual([]);
});
