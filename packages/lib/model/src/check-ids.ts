import { localName, qualifyLike, withSuffix, type StoredName } from '@tribune/tenancy';
import { derivedCheckId, SERVICE_MAINTENANCE_CHECK_PREFIX } from './catalog';

type GivenChecks = readonly { readonly checkId: StoredName }[];

/** A sidecar without checks gets one for its port, and an alias of its service. */
const SIDECAR_CHECK_SUFFIXES = [':1', ':2'];

export const sidecarIdOf = (serviceId: StoredName): StoredName => withSuffix(serviceId, '-sidecar-proxy');

/** Returns the IDs of the checks in a service's definition. The default is `service:<id>` or `service:<id>:<n>`. */
export const embeddedCheckIds = (serviceId: StoredName, checks: GivenChecks = []): readonly StoredName[] =>
  checks.map(
    ({ checkId }, i) => checkId || derivedCheckId('service:', serviceId, checks.length > 1 ? `:${i + 1}` : ''),
  );

/** The same for the sidecar in that definition. */
export function sidecarCheckIds(serviceId: StoredName, checks: GivenChecks = []): readonly StoredName[] {
  const id = sidecarIdOf(serviceId);
  return checks.length > 0
    ? embeddedCheckIds(id, checks)
    : SIDECAR_CHECK_SUFFIXES.map((suffix) => derivedCheckId('service:', id, suffix));
}

/** Returns the ID of the instance whose maintenance mode uses this check ID, in any letter case. */
export function maintainedInstance(checkId: StoredName): StoredName | undefined {
  const name = localName(checkId);
  if (!name.toLowerCase().startsWith(SERVICE_MAINTENANCE_CHECK_PREFIX)) return undefined;
  return qualifyLike(checkId, name.slice(SERVICE_MAINTENANCE_CHECK_PREFIX.length));
}
