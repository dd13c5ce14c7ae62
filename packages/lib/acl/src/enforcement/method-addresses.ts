/** Servers send requests to the addresses in an auth method. A tenant's administrator must not aim them at the servers themselves. */
import { addressTest, DEFAULT_ADDRESS_RULES, IpAddress } from '@tribune/platform';
import { enforce, type Grant } from '../grant';
import { toWrite } from './requirement';

interface Configured {
  readonly Config?: unknown;
}

/** The settings that name an address, in lower case, because any letter case is accepted. */
const ADDRESS_SETTINGS = ['jwksurl', 'oidcdiscoveryurl', 'host', 'stsendpoint', 'iamendpoint'];

function urlsOf({ Config }: Configured): readonly string[] {
  const settings: [string, unknown][] = typeof Config === 'object' && Config !== null ? Object.entries(Config) : [];
  return settings.flatMap(([name, value]) =>
    ADDRESS_SETTINGS.includes(name.toLowerCase()) && typeof value === 'string' && value !== '' ? [value] : [],
  );
}

function isSpecial(url: string): boolean {
  const host = URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';
  return host === 'localhost' || (IpAddress.parse(host) !== undefined && !addressTest(DEFAULT_ADDRESS_RULES)(host));
}

/** Whether the method openly names `localhost` or an address that the guard refuses, which only the cluster's administrators may. */
export const namesSpecialAddress = (method: Configured): boolean => urlsOf(method).some(isSpecial);

/** Throws an `AccessError` if the token may not give a method these addresses. It may keep those that the method has. */
export function enforceMethodAddresses(grant: Grant, method: Configured, replaced: Configured | undefined): void {
  const kept = replaced ? urlsOf(replaced) : [];
  if (namesSpecialAddress(method) && !urlsOf(method).every((url) => kept.includes(url))) enforce(grant, toWrite.acl());
}
