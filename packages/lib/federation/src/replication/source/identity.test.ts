import { continues } from './identity';

const DATA = { aclsSince: 1, trustDomain: 'a' };
const OTHER = { aclsSince: 2, trustDomain: 'b' };
const KNOWN = { cluster: 'old', ...DATA };

test.each([
  ['the same cluster, whatever it has restored', KNOWN, { cluster: 'old', isRestored: true, ...OTHER }, true],
  ['a rebuilt cluster with the backup', KNOWN, { cluster: 'new', isRestored: true, ...DATA }, true],
  ['a rebuilt cluster with the backup of another', KNOWN, { cluster: 'new', isRestored: true, ...OTHER }, false],
  ['an empty cluster', KNOWN, { cluster: 'new', ...OTHER }, false],
  ['an empty secondary that has replicated both marks', KNOWN, { cluster: 'new', ...DATA }, false],
  ['an empty cluster that has no ID yet', { cluster: 'old' }, { cluster: '' }, false],
  ['an upgraded cluster that has got its ID', { cluster: '', ...DATA }, KNOWN, true],
  ['a migration from Consul', DATA, KNOWN, true],
  ['a rollback to Consul', KNOWN, DATA, true],
  ['an empty Consul with a configured trust domain', DATA, { ...DATA, aclsSince: 2 }, false],
  ['an empty Consul without ACLs', { trustDomain: 'a' }, { trustDomain: 'b' }, false],
  ['a Consul that has enabled ACLs', { trustDomain: 'a' }, DATA, true],
])('%s', (_name, known, now, expected) => expect(continues(known, now)).toBe(expected));
