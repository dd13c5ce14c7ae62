import { printJson, type Json } from '../../../json/exact-json';
import { printable } from '../../../output/printable';
import { section } from '../section';
import type { Mismatch } from './mismatches';
import { questionText, type Question } from './question';
import type { Outcome, RehearsalPlan } from './rehearsal';
import { MISMATCHES_MAX } from './rounds';

/** What Tribune cannot import counts as a difference, and so does a rehearsal that has stopped early. */
export const differenceCount = ({ differences, unsupported, asked, questions }: Outcome): number =>
  differences.length + unsupported.size || Number(asked < questions);

export function reportOf(outcome: Outcome, plan: RehearsalPlan, showsValues: boolean): readonly string[] {
  const { differences, unsupported, explained, asked, index } = outcome;
  const count = differenceCount(outcome);
  return [
    ...section('Differences', [
      ...[...unsupported].map(([what, objects]) => `${what}: ${objects} would not be imported`),
      ...differences.map((one) => `${questionText(one.question)}: ${mismatchText(one, showsValues)}`).sort(),
    ]),
    ...section('Hint', dnsHint(outcome, plan)),
    ...section(
      'Explained by the compatibility page',
      [...explained]
        .map(([{ section: heading, words }, questions]) => `${heading}, ${words}: ${examples([...questions])}`)
        .sort(),
    ),
    ...section('Not compared', gapsOf(outcome, plan)),
    `Asked ${asked} questions about the state at index ${index}: ${count || 'no'} unexplained difference${count === 1 ? '' : 's'}`,
  ];
}

function mismatchText({ record, consul, tribune, fields, error }: Mismatch, showsValues: boolean): string {
  if (record === undefined)
    return `Consul responds with ${String(consul)}, Tribune with ${String(tribune)}${error ? ` (${error})` : ''}`;
  if (consul === undefined || tribune === undefined)
    return `only ${consul === undefined ? 'Tribune' : 'Consul'} has ${record}${showsValues ? ` (${valueAt(consul ?? tribune, '')})` : ''}`;
  const values = (field: string): string => ` (Consul: ${valueAt(consul, field)}, Tribune: ${valueAt(tribune, field)})`;
  const texts = fields.map((field) => (field || 'its value') + (showsValues ? values(field) : ''));
  return `${record} differs in ${texts.join(', ')}`;
}

/** The names in a path can have dots themselves, as those of a discovery chain's targets do. */
function valueAt(value: unknown, path: string): string {
  if (path === '' || typeof value !== 'object' || value === null)
    return value === undefined ? 'none' : printable(printJson(value as Json));
  const [name, member] = Object.entries(value).findLast(([key]) => `${path}.`.startsWith(`${key}.`)) ?? [
    path,
    undefined,
  ];
  return valueAt(member, path.slice(name.length + 1));
}

function examples(questions: readonly Question[]): string {
  const [first] = questions.map(questionText).sort();
  return questions.length === 1 ? first! : `${first} and ${questions.length - 1} more`;
}

function dnsHint({ differences }: Outcome, { server, dnsAccessor }: RehearsalPlan): readonly string[] {
  const mayBeToken =
    server.hasAcls && dnsAccessor === '' && differences.some(({ question }) => question.kind === 'dns');
  return mayBeToken ? ['If the server has acl.tokens.dns, name that token with -dns-as.'] : [];
}

function gapsOf(
  { changing, failedOver, hasTenants, asked, questions }: Outcome,
  { server }: RehearsalPlan,
): readonly string[] {
  const changed = [...new Set(changing.map(({ question }) => question))];
  return [
    changed.length > 0 && `records that were written again and again: ${changing.length}, in ${examples(changed)}`,
    failedOver.length > 0 && `results from other datacenters or peers: ${examples(failedOver)}`,
    hasTenants && 'other namespaces and partitions than "default"',
    !server.dns && 'DNS: -dns-addr names where the server serves it',
    asked < questions &&
      `the last ${questions - asked} questions, because ${MISMATCHES_MAX} records had differed or changed before`,
  ].filter((line) => line !== false);
}
