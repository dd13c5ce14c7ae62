import type { Tenancy } from '@tribune/agent-client/tenancy';
import type { Type } from '@tribune/http-api/type';
import { toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { oneLine } from '../../output/printable';
import { printJson } from '../../json/exact-json';
import { known } from '../../json/known-members';
import type { Terminal } from '../../terminal/terminal';
import type { Grants } from './objects';

/** For commands that show objects. */
export const outputFlags = {
  ...formatFlag,
  meta: toggle('Also show the metadata, such as the indexes and the hash of the content.'),
};

export interface Output<T> {
  readonly type: Type<unknown>;
  readonly text: (one: T, showsMeta: boolean) => string;
}

/** A function that prints an object, or a list; an unknown format is refused before anything is requested. */
export function printer<T extends object>(
  { format, meta = false }: { readonly format: string; readonly meta?: boolean },
  terminal: Terminal,
): {
  one(value: object, output: Output<T>): void;
  all(values: readonly object[] | null, output: Output<T>, gap?: string): void;
} {
  const wantsJson = isJson(format);
  return {
    one: (value, { type, text }) => {
      const answer = known(type, value);
      terminal.print(wantsJson ? printJson(answer, '    ') : text(answer as unknown as T, meta));
    },
    all: (values, { type, text }, gap = '') => {
      const answers = (values ?? []).map((one) => known(type, one));
      if (wantsJson) terminal.print(printJson(answers, '    '));
      else if (answers.length > 0) terminal.print(answers.map((one) => text(one as unknown as T, meta)).join(gap));
    },
  };
}

export type Field = readonly [label: string, value: string | number | undefined];

/** `Label:   value`, with the values in one column. Fields without a value are left out. */
export const fieldLines = (fields: readonly Field[], width: number): string[] =>
  fields.flatMap(([label, value]) =>
    value === undefined ? [] : [`${`${label}:`.padEnd(width - 1)} ${oneLine(String(value))}`],
  );

export const tenancyFields = ({ Partition, Namespace }: Tenancy): readonly Field[] => [
  ['Partition', Partition || undefined],
  ['Namespace', Namespace || undefined],
];

interface Stored {
  readonly Hash?: string | null;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
}

export const indexFields = ({ CreateIndex, ModifyIndex }: Stored): readonly Field[] => [
  ['Create Index', CreateIndex],
  ['Modify Index', ModifyIndex],
];

export const metaFields = (one: Stored): readonly Field[] => [
  ['Hash', Buffer.from(one.Hash ?? '', 'base64').toString('hex')],
  ...indexFields(one),
];

const INDENT = '   ';
export const indented = (lines: readonly string[]): string[] => lines.map((line) => `${INDENT}${line}`);
/** Every line ends, and the terminal adds an empty one, as in Consul. */
export const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

const datacenters = (names: readonly string[] | null | undefined): string => (names?.length ? names.join(', ') : 'all');

/** What a token or role gets its permissions from. */
export const grantLines = (one: Grants): string[] => [
  ...section('Policies', one.Policies, ({ ID, Name }) => [`${ID} - ${Name}`]),
  ...section('Roles', one.Roles, ({ ID, Name }) => [`${ID} - ${Name}`]),
  ...section('Service Identities', one.ServiceIdentities, ({ ServiceName, Datacenters }) => [
    `${ServiceName} (Datacenters: ${datacenters(Datacenters)})`,
  ]),
  ...section('Node Identities', one.NodeIdentities, ({ NodeName, Datacenter }) => [
    `${NodeName} (Datacenter: ${Datacenter})`,
  ]),
  ...section('Templated Policies', one.TemplatedPolicies, ({ TemplateName, TemplateVariables, Datacenters }) => [
    TemplateName,
    ...indented(TemplateVariables?.Name ? [`Name: ${TemplateVariables.Name}`] : []),
    ...indented([`Datacenters: ${datacenters(Datacenters)}`]),
  ]),
];

const section = <T>(
  title: string,
  items: readonly T[] | null | undefined,
  linesOf: (item: T) => readonly string[],
): string[] => (items?.length ? [`${title}:`, ...indented(items.flatMap(linesOf).map(oneLine))] : []);
