import { jwtProvider, type JwtProvider } from '@tribune/config-entry';
import { isQualified, localName, unscoped } from '@tribune/tenancy';
import type { Configuration } from './configuration';

/** Returns the providers of the proxy's partition with local names, by which intentions and routes refer to them. */
export const jwtProvidersIn = (configuration: Configuration): readonly JwtProvider[] =>
  configuration.entries
    .ofKind(jwtProvider)
    .filter(({ Name }) => configuration.isOwn(Name))
    .map((one) => (isQualified(one.Name) ? { ...one, Name: unscoped(localName(one.Name)) } : one));
