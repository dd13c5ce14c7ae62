import type { ServiceQuery } from '@tribune/http-api';
import { failoverTargets } from './failover-targets';

const NEAREST_FIRST = ['near', 'middle', 'far'];
const targetsOf = (failover: Partial<ServiceQuery['Failover']>): readonly string[] =>
  failoverTargets({ NearestN: 0, Datacenters: null, Targets: null, ...failover }, NEAREST_FIRST).map((target) =>
    'peer' in target ? `peer ${target.peer}` : target.datacenter,
  );

test('the nearest datacenters come first, then the others that are named, each once', () => {
  expect(targetsOf({ NearestN: 2 })).toEqual(['near', 'middle']);
  expect(targetsOf({ NearestN: 9 })).toEqual(NEAREST_FIRST);
  expect(targetsOf({ NearestN: 1, Datacenters: ['far', 'near', 'middle'] })).toEqual(['near', 'far', 'middle']);
});

test('unknown datacenters are left out', () => {
  expect(targetsOf({ Datacenters: ['moon', 'far'] })).toEqual(['far']);
});

test('targets are datacenters and peers in the given order', () => {
  const targets = [
    { Datacenter: 'far', Peer: '' },
    { Datacenter: '', Peer: 'partner' },
    { Datacenter: 'moon', Peer: 'partner' },
    { Datacenter: 'near', Peer: '' },
  ];
  expect(targetsOf({ Targets: targets })).toEqual(['far', 'peer partner', 'near']);
});
