import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { onPosix } from '../../../dev/testkit/src/skipping';
import { loadConfig } from './load-config';
import { parseFlags } from './load/flags';
import { agentFields, leavesOf, type PathedLeaf } from './schema/agent-fields';
import { testMachine } from './testing';

/** A key that only these files mention is declared, validated, listed or shown, but has no effect. */
const WITHOUT_EFFECT =
  /\.test\.|testing|meanings|debug-config|shown-config|changes-from-consul|build.(rules|warnings)|agent.reload\.ts/;
const VALUES = [
  '2',
  '30000',
  '"deny"',
  '"127.0.0.1:7"',
  '["127.0.0.1:7"]',
  'true',
  'false',
  '3',
  '7',
  '"7s"',
  '"other"',
  '["other"]',
  '{ other = "x" }',
  '[{ other = "x" }]',
];

/** Returns the words in the code of each file. */
function wordsIn(directory: string): readonly ReadonlySet<string>[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !file.startsWith('schema') && !WITHOUT_EFFECT.test(file))
    .map((file) => readFileSync(join(directory, file), 'utf8').replace(/\/\*\*[^]*?\*\/|^\s*\/\/.*/gm, ''))
    .map((code) => new Set(code.match(/\w+/g)));
}

const READERS = ['lib/config', 'launcher', 'lib/automation', 'lib/enrolment', 'lib/snapshots'];
const files = READERS.flatMap((name) => wordsIn(join(__dirname, '../../..', name, 'src')));
const machine = testMachine('eth0 10.1.2.3/16');
const load = (hcl: string) => loadConfig(parseFlags(['-dev', '-hcl', 'acl { enabled = true }', '-hcl', hcl]), machine);
const { keys: _keys, ...defaults } = load('');

/** Whether some value of the key changes what is computed from the configuration, which includes the warnings. */
const changesConfig = ({ path }: PathedLeaf): boolean =>
  VALUES.some((value) => {
    try {
      const { keys: _, ...computed } = load(
        `${path.map((name) => `"${name}"`).join(' { ')} = ${value}${' }'.repeat(path.length - 1)}`,
      );
      return JSON.stringify(computed) !== JSON.stringify(defaults);
    } catch {
      return false;
    }
  });

/** A component gets the group `token_files` whole. */
const namesOf = ({ path }: PathedLeaf): readonly string[] => (path[1] === 'token_files' ? path.slice(0, 2) : path);
const isRead = (key: PathedLeaf): boolean =>
  files.some((words) =>
    namesOf(key)
      .flatMap((name) => name.split('-'))
      .every((word) => words.has(word)),
  );

onPosix('workers').test('every key is read by the agent, or changes a computed setting, or gets a warning', () => {
  const unused = leavesOf(agentFields).filter(
    (key) => !(key.leaf.support.kind === 'served' && isRead(key)) && !changesConfig(key),
  );
  // These can only switch off what an agent never does.
  expect(unused.map(({ path }) => path.join('.'))).toEqual([
    'disable_update_check',
    'disable_anonymous_signature',
    'acl.msp_disable_bootstrap',
    'audit.rpc_enabled',
  ]);
});

test('a size above the largest one gets a warning', () => {
  expect(load('limits { kv_max_value_size = 16777216 txn_max_req_len = 33554433 }').warnings).toEqual([
    expect.stringMatching(/^limits.txn_max_req_len: must be at most 33554432/),
  ]);
});
