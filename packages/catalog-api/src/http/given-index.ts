import { indexFrom, uint64Problem } from '@tribune/http-api';
import type { Call } from './call';
import { badRequest } from '@tribune/platform/http-error';

/** The parameter `cas`; undefined when it is not given. */
export function givenIndex({ query }: Pick<Call, 'query'>, prefix = 'Invalid value for ?cas: '): number | undefined {
  if (!query.has('cas')) return undefined;
  const text = query.get('cas');
  const problem = uint64Problem(text);
  if (problem !== undefined) throw badRequest(prefix + problem);
  return indexFrom(BigInt(text));
}
