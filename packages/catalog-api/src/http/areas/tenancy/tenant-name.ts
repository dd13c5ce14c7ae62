import { quoteGo } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import { tenantNameProblem } from '@tribune/tenancy';
import type { Call } from '../../call';

/** Returns the lower-case name that a request gives in its path, in its body, or equally in both. */
export function requestedName(call: Call, noun: 'Namespace' | 'Partition', inBody = ''): string {
  const name = call.tail || inBody;
  if (name === '') throw badRequest(`Must specify a Name for the ${noun}`);
  if (inBody !== '' && inBody.toLowerCase() !== name.toLowerCase())
    throw badRequest(`${noun} Name in URL and payload do not match`);
  const problem = tenantNameProblem(name);
  if (problem) throw badRequest(`Invalid ${noun.toLowerCase()} ${quoteGo(name)}: it ${problem}`);
  return name.toLowerCase();
}
