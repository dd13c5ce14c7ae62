import { tenantPath } from '@tribune/agent-client/tenancy';
import type { PlanJson } from '@tribune/catalog-api';
import { printJson, type JsonObject } from '../../json/exact-json';
import { colouredDiff } from '../../output/diff-colours';
import { oneLine } from '../../output/printable';
import type { Terminal } from '../../terminal/terminal';
import { sideOf, type Side } from '../kv/value-difference';
import { IGNORE_FILE } from './ignored-files';
import { readableJson } from './readable-json';
import { differenceLines, lineEndingNotes } from './value-lines';

/** A plan with the files that the command has left out, because they look like backups. */
export type ShownPlan = PlanJson & { readonly Ignored: readonly string[] };

type Change = PlanJson['Changes'][number];
type Effect = Change['Effects'][number];
type Call = PlanJson['Calls'][number];

const VERDICTS = { allow: 'allowed', deny: 'denied', conditional: 'depends on the request', default: 'default policy' };

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Returns the paragraphs of a plan, with its summary last. */
export function planText(plan: ShownPlan, terminal: Terminal): string {
  const { Changes, Calls, OmittedCalls, Unpruned, HandedOver, Conflicts, Adopted, Undoes } = plan;
  const calls = [...Calls.map(callLine), ...(OmittedCalls > 0 ? [`and ${OmittedCalls} more`] : [])];
  return [
    ...Changes.map((change) => `${heading(change, Undoes > 0)}\n${difference(change, terminal)}`),
    ...list('Calls in the mesh (* stands for all other services):', calls),
    ...list('No longer in the directory; -prune deletes them:', Unpruned.map(named)),
    ...list('No longer in the directory; they stay, because another one holds them:', HandedOver.map(claimLine)),
    ...list('Conflicts; these objects belong to another directory:', Conflicts.map(claimLine)),
    ...list(
      'Not managed, because only a record that was written as an ordinary key lists them:',
      plan.Unconfirmed.map(named),
    ),
    ...ignoredParagraphs(plan),
    ...(Adopted > 0 ? [`After an apply, the directory also manages ${counted(Adopted, 'unchanged object')}.`] : []),
    ...(Undoes > 0 && Changes.length === 0 ? [`Nothing of revision ${Undoes} is left to undo.`] : []),
    summary(Changes),
  ].join('\n\n');
}

export const ignoredParagraphs = ({ Ignored }: ShownPlan): readonly string[] =>
  list(`Ignored as backups; a line "!FILE" in ${IGNORE_FILE} includes one:`, Ignored);

const list = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [[title, ...lines.map((line) => `  ${oneLine(line)}`)].join('\n')];

const named = (object: PlanJson['Unpruned'][number]): string =>
  `${object.Kind} ${tenantPath(object.Name, object) || '""'}`;

const claimLine = (claim: PlanJson['Conflicts'][number]): string =>
  `${named(claim)} (${claim.Directory ? `directory ${claim.Directory}` : 'a directory that the token may not read'})`;

const actionOf = ({ Before, After }: Change): string => (!Before ? 'create' : After ? 'update' : 'delete');

function heading(change: Change, isUndo: boolean): string {
  const isPruned = !change.After && !isUndo;
  const notes = [
    change.NeedsApproval && ' (needs approval)',
    change.NeedsApproval && isPruned && " (fails until the key is deleted: see 'tribune kv propose -delete')",
    change.IsFinal && ` (${change.IsUnrecorded ? 'has no history' : 'has a secret'}, so the apply cannot be undone)`,
    ...change.Effects.map((effect) => ` (${oneLine(effectText(effect))})`),
  ];
  return oneLine(`${actionOf(change)} ${named(change)}`) + notes.filter(Boolean).join('');
}

function effectText({ Kind, ID, Effect: effect }: Effect): string {
  const what = {
    canary: 'the running canary rollout',
    proposal: 'the waiting proposal',
    lock: `the lock of session ${ID}`,
  }[Kind];
  return effect === 'blocks' ? `fails until ${what} is withdrawn: see 'tribune kv changes'` : `${effect} ${what}`;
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
  const notes =
    change.Kind === 'key' || (change.Kind === 'acl-policy' && change.Before) ? lineEndingNotes(before, after) : [];
  const shown = [...differenceLines(before, after), ...notes];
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
