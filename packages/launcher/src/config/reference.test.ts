/** `CONFIGURATION=update npx jest config/reference` writes docs/configuration.md again. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatGoDuration } from '@tribune/http-api';
import { agentFields, leavesOf, type PathedLeaf } from './schema/agent-fields';

const PAGE = join(__dirname, '../../../../docs/configuration.md');
const HEAD = `# Configuration

All keys of the agent's configuration files, in HCL or JSON, with their defaults. Their meaning is that in [Consul's documentation](https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file); [defaults that differ](compatibility.md#configuration) have a reason.
\`tribune validate FOLDER\` checks files. Flags win over files. This page is made from the code.
`;

const leaves = leavesOf(agentFields);
const keyOf = ({ path }: PathedLeaf): string => path.join('.');
const isServed = ({ leaf }: PathedLeaf): boolean => leaf.support.kind === 'served' && leaf.replacedBy === undefined;
/** Keys in a group have a heading, others stand at the beginning. */
const groupOf = ({ path }: PathedLeaf): string => (path.length === 1 ? 'General' : path[0]!);

function defaultOf({ leaf }: PathedLeaf): string {
  const value: unknown = leaf.default;
  if (value === '' || value === null || value === undefined || /^(\[\]|\{\})$/.test(JSON.stringify(value))) return '';
  return `\`${leaf.expects === 'duration' ? shortDuration(Number(value)) : String(value)}\``;
}

/** `5m`, where Go prints `5m0s`. */
const shortDuration = (ms: number): string =>
  formatGoDuration(ms * 1e6)
    .replace(/(?<=m)0s$/, '')
    .replace(/(?<=h)0m$/, '');

function table(group: string): string {
  const rows = leaves.filter((one) => isServed(one) && groupOf(one) === group);
  const lines = rows.map((one) => {
    const flag = one.leaf.flag === undefined ? '' : `\`-${one.leaf.flag}\``;
    return `| \`${keyOf(one)}\` | ${one.leaf.expects} | ${defaultOf(one)} | ${flag} |`.replace(/ {2}(?=\|)/g, ' ');
  });
  return [`\n## ${group}\n`, '| key | value | default | flag |', '| --- | --- | --- | --- |', ...lines, ''].join('\n');
}

function reference(): string {
  const groups = [...new Set(leaves.filter(isServed).map(groupOf))].sort((a, b) => (a < b ? -1 : 1));
  const older = leaves.flatMap((one) =>
    one.leaf.replacedBy === undefined ? [] : [`| \`${keyOf(one)}\` | \`${one.leaf.replacedBy}\` |`],
  );
  const reasons = new Map<string, string[]>();
  for (const one of leaves) {
    const { support } = one.leaf;
    if (support.kind === 'ignored')
      reasons.set(support.why, [...(reasons.get(support.why) ?? []), `\`${keyOf(one)}\``]);
  }
  const ignored = [...reasons].map(([why, keys]) => `| ${keys.join(', ')} | ${why} |`);
  return [
    HEAD,
    ...groups.map(table),
    ['\n## Older names\n', '| key | instead |', '| --- | --- |', ...older, ''].join('\n'),
    [
      '\n## Without effect\n',
      'A warning names keys that ask for more than the agent has.\n',
      '| keys | why |',
      '| --- | --- |',
      ...ignored,
      '',
    ].join('\n'),
  ].join('');
}

test('the manual has every key with its default', () => {
  if (process.env.CONFIGURATION === 'update') writeFileSync(PAGE, reference());
  expect(readFileSync(PAGE, 'utf8')).toBe(reference());
});
