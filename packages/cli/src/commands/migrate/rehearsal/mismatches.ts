import { differingFields } from '@tribune/consul-data';
import type { Answer, Question } from './question';

/** One thing in which the two answers to a question differ. */
export interface Mismatch {
  readonly question: Question;
  /** The name of the record. It is undefined if the statuses differ. */
  readonly record?: string;
  /** The two statuses, or the two records. A record that one answer lacks is undefined. */
  readonly consul: unknown;
  readonly tribune: unknown;
  /** The fields that differ in a record that both have. */
  readonly fields: readonly string[];
  /** The text of an error that only one program has returned. */
  readonly error?: string | undefined;
}

export function mismatchesOf(question: Question, consul: Answer, tribune: Answer): readonly Mismatch[] {
  if (consul.status !== tribune.status)
    return [
      { question, consul: consul.status, tribune: tribune.status, fields: [], error: tribune.error ?? consul.error },
    ];
  if (consul.isSample && tribune.isSample) return [];
  return [...new Set([...consul.records.keys(), ...tribune.records.keys()])].flatMap((record) => {
    const [first, second] = [consul.records.get(record), tribune.records.get(record)];
    const isInBoth = first !== undefined && second !== undefined;
    const fields = isInBoth ? differingFields(first, second) : [];
    // Go leaves out some members that have their zero value.
    const isSame = isInBoth ? fields.length === 0 : !first && !second;
    return isSame ? [] : [{ question, record, consul: first, tribune: second, fields }];
  });
}
