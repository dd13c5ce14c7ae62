import { agentFields, leavesOf, loadConfig, parseFlags, valueAt } from '@tribune/config';
import { keysForRestart, takenOver } from './reload';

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
