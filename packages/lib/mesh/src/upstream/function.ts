import { extensionsFor, type ExtensionNamed } from '@tribune/config-entry';
import type { StoredName } from '@tribune/tenancy';
import { terminatingGateways } from '../endpoint/gateways';
import type { Surroundings } from '../surroundings';
import { isUsable } from './usable';

/** A function of AWS Lambda that answers the requests for a service. */
export type LambdaFunction = ExtensionNamed<'builtin/aws/lambda'>['given'];

export const functionOf = (service: StoredName, { configuration }: Surroundings): LambdaFunction | undefined =>
  extensionsFor(service, configuration.entries).find((one) => one.name === 'builtin/aws/lambda')?.given;

/** Terminating gateways call the functions that are linked to them. All others are called by the proxies themselves. */
export function ownFunction(service: StoredName, surroundings: Surroundings): LambdaFunction | undefined {
  const found = isUsable(service, surroundings.configuration) ? functionOf(service, surroundings) : undefined;
  return found && terminatingGateways(service, surroundings).length === 0 ? found : undefined;
}
