// The cases of `tribune troubleshoot dns-gateway`, without the prefix of a run. Consul's community edition has no tenants.
import { CASES, FIXTURES, PARTS } from '@tribune/cli/dns-contract';

const ofAllParts = (table) =>
  JSON.parse(JSON.stringify(PARTS.flatMap((part) => (part === 'tenants' ? [] : table[part]))).replaceAll('@', ''));

export const contractCases = ofAllParts(CASES).map(([title, name, type, , options]) => [title, name, type, options]);
export const contractFixtures = ofAllParts(FIXTURES);
