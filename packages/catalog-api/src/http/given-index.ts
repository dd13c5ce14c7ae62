import { indexFrom, uint64Problem } from '@tribune/http-api';
import type { Call } from './call';
import { badRequest, HttpError } from '@tribune/platform/http-error';

/** The parameter `cas`; undefined when it is not given. */
export function givenIndex({ query }: Pick<Call, 'query'>, prefix = 'Invalid value for ?cas: '): number | undefined {
  if (!query.has('cas')) return undefined;
  const text = query.get('cas');
  const problem = uint64Problem(text);
  if (problem !== undefined) throw badRequest(prefix + problem);
  return indexFrom(BigInt(text));
}

/** For a write whose condition does not hold. */
export const unmetCondition = (message: string): HttpError => new HttpError(409, message, { errorCode: 'changed' });

/** Throws unless an object still has the index that `cas` has given. `index` is undefined for one that does not exist. */
export function requireIndex(cas: number | undefined, index: number | undefined, noun: string): void {
  if (cas === undefined || cas === (index ?? 0)) return;
  if (cas === 0) throw unmetCondition(`This ${noun} exists already.`);
  throw unmetCondition(`Somebody else has ${index === undefined ? 'deleted' : 'changed'} this ${noun} meanwhile.`);
}
