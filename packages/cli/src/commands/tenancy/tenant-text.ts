import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { printJson, type Json } from '../../json/exact-json';
import { oneLine } from '../../output/printable';
import type { Terminal } from '../../terminal/terminal';
import type { Link } from '../acl/objects';
import { indented, textOf } from '../acl/output';
import { amountText, LIMITS } from './quota';

export type Namespace = AnswerOf<HttpApi['GET /v1/namespace/{name}']>;
export type Partition = AnswerOf<HttpApi['GET /v1/partition/{name}']>;

const SHOWS_INDEXES = 'Also show the Raft indexes.';

/** Commands that write use `-meta` for metadata. */
export const writtenFlags = { ...formatFlag, 'show-meta': toggle(SHOWS_INDEXES) };
export const shownFlags = { ...writtenFlags, meta: toggle(SHOWS_INDEXES) };

/** Returns a function that prints an object or a list. An unknown format is refused before anything is requested. */
export function tenantPrinter<T extends Namespace | Partition>(
  flags: { readonly format: string; readonly 'show-meta': boolean; readonly meta?: unknown },
  terminal: Terminal,
  linesOf: (one: T) => readonly string[],
): (value: T | T[]) => void {
  const wantsJson = isJson(flags.format);
  const showsIndexes = flags['show-meta'] || flags.meta === true;
  const details = (one: T): string[] => [...linesOf(one), ...(showsIndexes ? indexLines(one) : [])].map(oneLine);
  return (value) => {
    if (wantsJson) terminal.print(printJson(value as Json, '    '));
    else if (Array.isArray(value))
      terminal.write(textOf(value.flatMap((one) => [`${one.Name}:`, ...indented(details(one))])));
    else terminal.write(textOf([`Name: ${value.Name}`, ...details(value)]));
  };
}

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${title}:`, ...indented(lines)];

const descriptionLines = ({ Description }: Namespace | Partition): string[] => [
  'Description:',
  ...indented(Description ? Description.split('\n') : []),
];

const deletionLines = ({ DeletedAt }: Namespace | Partition): string[] =>
  DeletedAt ? [`Deleted At: ${DeletedAt}`] : [];

const indexLines = ({ CreateIndex, ModifyIndex }: Namespace | Partition): string[] => [
  `Create Index: ${CreateIndex ?? 0}`,
  `Modify Index: ${ModifyIndex ?? 0}`,
];

const linkLines = (links: readonly Link[] | null | undefined): string[] =>
  (links ?? []).map(({ ID, Name }) => `${ID} / ${Name}`);

export function namespaceLines(one: Namespace): string[] {
  const { Partition, ACLs, Meta, Quota } = one;
  const defaults = [
    ...section('Default Policies', linkLines(ACLs?.PolicyDefaults)),
    ...section('Default Roles', linkLines(ACLs?.RoleDefaults)),
  ];
  const meta = Object.entries(Meta ?? {}).map(([key, value]) => `${key} = ${value}`);
  const limits = LIMITS.flatMap((limit) => (Quota?.[limit] ? [`${limit}: ${amountText(limit, Quota[limit])}`] : []));
  return [
    ...descriptionLines(one),
    ...(Partition ? [`Partition: ${Partition}`] : []),
    ...section('ACLs', defaults),
    ...section('Meta', meta.sort()),
    ...section('Quota', limits),
    ...deletionLines(one),
  ];
}

export const partitionLines = (one: Partition): string[] => [
  ...descriptionLines(one),
  `Disable Gossip: ${one.DisableGossip ?? false}`,
  ...deletionLines(one),
];
