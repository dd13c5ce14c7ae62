import { formatGoDuration } from '@tribune/http-api';
import { keyReference, type KeyReference, type KeyRow } from '@tribune/config/key-reference';
import { code, groupBy, page, prose, sentence, table } from './markdown';

const INTRODUCTION = `An agent reads HCL and JSON files from \`-config-file\` and \`-config-dir\`, the latter in alphabetical order. A later file overrides single values and extends lists and objects, and flags override all files. \`tribune validate DIRECTORY\` checks them.

A key such as \`ports.http\` is written \`ports { http = 8500 }\`, and a duration like \`"1m30s"\`. \`tribune reload\` applies the keys marked ↻; the others need a restart.`;

const TYPE_NAMES: Readonly<Record<string, string>> = { 'true or false': 'boolean', anything: 'object' };

export function configurationPage(): string {
  const { topics, others } = keyReference();
  return page('Configuration', [
    INTRODUCTION,
    ...topics.flatMap(({ title, rows }) => [
      `## ${title}`,
      table(['key', 'default or type', 'meaning'], rows.map(rowOf)),
    ]),
    '## Deprecated names',
    'These keys work, with a warning.',
    table(
      ['key', 'use instead'],
      others.flatMap(({ key, leaf }) => (leaf.replacedBy === undefined ? [] : [[code(key), code(leaf.replacedBy)]])),
    ),
    '## Keys without effect',
    "These keys are accepted so that Consul's files work. A value that asks for a missing feature gets a warning.",
    table(['keys', 'reason'], withoutEffect(others)),
  ]);
}

function rowOf({ key, meaning, leaf, isReloaded }: KeyRow): readonly string[] {
  const flag = leaf?.flag === undefined ? '' : ` Flag: ${code(`-${leaf.flag}`)}.`;
  return [code(key) + (isReloaded ? ' ↻' : ''), leaf ? defaultOrType(leaf) : '', meaning + flag];
}

function defaultOrType({ default: value, expects }: NonNullable<KeyRow['leaf']>): string {
  if (typeof value === 'number' && expects === 'duration') return code(shortDuration(value));
  const hasDefault = ['number', 'boolean', 'string'].includes(typeof value) && value !== '';
  return hasDefault ? code(String(value)) : (TYPE_NAMES[expects] ?? expects);
}

/** Prints `5m` where Go prints `5m0s`. */
const shortDuration = (ms: number): string =>
  formatGoDuration(ms * 1e6)
    .replace(/(?<=m)0s$/, '')
    .replace(/(?<=h)0m$/, '');

function withoutEffect(others: KeyReference['others']): readonly (readonly string[])[] {
  const unused = others.flatMap(({ key, leaf: { support } }) =>
    support.kind === 'served' ? [] : [{ key, why: support.why }],
  );
  return groupBy(unused, ({ why }) => why).map(([why, keys]) => [
    keys.map(({ key }) => code(key)).join(', '),
    sentence(prose(why)),
  ]);
}
