import type { PlanJson } from '@tribune/catalog-api';
import { printJson, type JsonObject } from '../../json/exact-json';
import { colouredDiff } from '../../output/diff-colours';
import { oneLine } from '../../output/printable';
import { tenantPath } from '../../tenancy/tenancy';
import type { Terminal } from '../../terminal/terminal';
import { describeDifference, sideOf, type Side } from '../kv/value-difference';
import { readableJson } from './readable-json';

type Change = PlanJson['Changes'][number];
type Call = PlanJson['Calls'][number];

const VERDICTS = { allow: 'allowed', deny: 'denied', conditional: 'depends on the request', default: 'default policy' };

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Returns the paragraphs of a plan, with its summary last. */
export function planText(plan: PlanJson, terminal: Terminal): string {
  const { Changes, Calls, OmittedCalls, Unpruned, Adopted } = plan;
  const calls = [...Calls.map(callLine), ...(OmittedCalls > 0 ? [`and ${OmittedCalls} more`] : [])];
  return [
    ...Changes.map((change) => `${heading(change)}\n${difference(change, terminal)}`),
    ...list('Calls in the mesh (* stands for all other services):', calls),
    ...list('No longer in the directory; -prune deletes them:', Unpruned.map(named)),
    ...(Adopted > 0 ? [`After an apply, the directory also manages ${counted(Adopted, 'unchanged object')}.`] : []),
    summary(Changes),
  ].join('\n\n');
}

const list = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [[title, ...lines.map((line) => `  ${oneLine(line)}`)].join('\n')];

const named = (object: PlanJson['Unpruned'][number]): string =>
  `${object.Kind} ${tenantPath(object.Name, object) || '""'}`;

const actionOf = ({ Before, After }: Change): string => (!Before ? 'create' : After ? 'update' : 'delete');

function heading(change: Change): string {
  const notes = [
    change.NeedsApproval && ' (needs approval)',
    change.IsFinal && ' (has a secret, so the apply cannot be undone)',
  ];
  return oneLine(`${actionOf(change)} ${named(change)}`) + notes.filter(Boolean).join('');
}

function summary(changes: readonly Change[]): string {
  if (changes.length === 0) return 'No changes.';
  const counts = ['create', 'update', 'delete'].map(
    (action) => `${changes.filter((one) => actionOf(one) === action).length} to ${action}`,
  );
  return `Plan: ${counts.join(', ')}.`;
}

function callLine({ Source, SourcePeer, Destination, Before, After }: Call): string {
  const ends = `${SourcePeer ? `peer(${SourcePeer})/` : ''}${Source} => ${Destination}`;
  return Before === After ? `${ends}: other conditions` : `${ends}: ${VERDICTS[After]} (before: ${VERDICTS[Before]})`;
}

function difference(change: Change, terminal: Terminal): string {
  const [before, after] = [sideIn(change, change.Before, 'before'), sideIn(change, change.After, 'after')];
  const endsDiffer = before.value && after.value && (before.value.at(-1) === 10) !== (after.value.at(-1) === 10);
  const lines = describeDifference('', before, after).trimEnd().split('\n');
  const header = lines.findIndex((line) => line.startsWith('---'));
  // The heading takes the place of the file names and of the first hunk's position.
  if (header >= 0) lines.splice(header, 3);
  const shown = lines
    .filter((line) => endsDiffer || !line.startsWith('\\'))
    .map((line) => line.split('\t').map(oneLine).join('\t'));
  const text = colouredDiff(`\n${shown.join('\n') || '(empty)'}`, terminal, false);
  return text.replaceAll('\n', '\n  ').slice(1);
}

function sideIn({ Kind, Name }: Change, version: JsonObject | null, moment: string): Side {
  if (!version) return sideOf(undefined, moment);
  if (Kind === 'key')
    return sideOf(Buffer.from(version['Value'] as string, 'base64'), moment, printJson(version['Flags']!));
  const { Kind: _kind, Rules, ...others } = version;
  const isShown = ([name, value]: readonly [string, unknown]): boolean => name !== 'Name' || value !== Name;
  const members = Object.entries(Kind === 'acl-policy' || !Rules ? others : { ...others, Rules }).filter(isShown);
  const lines = members.map(([name, value]) => `${name} = ${readableJson(value)}\n`);
  return sideOf(Buffer.from(lines.join('') + (Kind === 'acl-policy' ? ((Rules as string) ?? '') : '')), moment);
}
