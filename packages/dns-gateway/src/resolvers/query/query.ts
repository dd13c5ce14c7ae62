import { parseGoDuration } from '@tribune/http-api';
import { serviceTtl } from '../../options';
import { soaRecord, type ResolveName, type ResolverContext } from '../context';
import { onlyNamesBelow } from '../places';
import type { DomainQuestion } from '../question';
import { nameError, type Resolution } from '../resolution';
import { answerOf } from '../service/instance-records';

/** `_<name>._<protocol>` as in RFC 2782; otherwise all labels, as names of queries may contain dots. */
export function queryName(labels: readonly string[]): string {
  const isRfc2782 = labels.length > 1 && labels[0]!.startsWith('_') && labels.at(-1)!.startsWith('_');
  return isRfc2782 ? labels.slice(0, -1).join('.').slice(1) : labels.join('.');
}

/** `<name>.query`: the instances that a prepared query selects. Never cached: each execution may select others. */
export function resolveQuery(
  question: DomainQuestion,
  name: string,
  context: ResolverContext,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const lookup = context.preparedQuery(name, context.client);
  if (lookup.kind !== 'known') return lookup;
  const soa = soaRecord(context, question.domain);
  const result = lookup.value;
  if (result === 'namesBelow') return onlyNamesBelow(question, context);
  if (!result) return nameError(soa, 'no such prepared query');
  if (result.instances.length === 0) return nameError(soa, 'the prepared query found no healthy instance');

  const ttl = result.dnsTtl === '' ? serviceTtl(context.settings, result.service) : secondsOf(result.dnsTtl);
  const asked = { question, port: '', ttl, context, resolveName, depth };
  return answerOf(result.instances, asked, undefined, result.isSorted);
}

const secondsOf = (duration: string): number => Math.floor((parseGoDuration(duration) ?? 0) / 1e9);
