import { Decisions } from './decision';
import { decodeIntention, type Intention } from './intention';

const intention = (given: object): Intention => {
  const decoded = decodeIntention({ DestinationName: 'db', Action: 'allow', ...given });
  if (typeof decoded === 'string') throw new Error(decoded);
  return decoded;
};

const PERMISSIONS = [{ Action: 'allow', HTTP: { PathPrefix: '/' } }];

const decisions = new Decisions(
  [
    intention({ SourceName: 'web', Meta: { 'external-source': 'nomad' } }),
    intention({ SourceName: 'api', Action: '', Permissions: PERMISSIONS }),
    intention({ SourceName: 'far', SourcePeer: 'east' }),
    intention({ SourceName: '*', Action: 'deny' }),
    intention({ SourceName: 'late', DestinationName: '*' }),
  ],
  'source',
);

test.each([
  ['web', { Allowed: true, HasExact: true, ExternalSource: 'nomad' }],
  ['api', { Allowed: false, HasExact: true, HasPermissions: true }],
  ['other', { Allowed: false, HasExact: false }],
  // The wildcard comes first.
  ['late', { Allowed: false, HasExact: false }],
  // The intention is for the service of another cluster.
  ['far', { Allowed: false, HasExact: false }],
])('%s: the first intention that matches decides', (source, expected) => {
  expect(decisions.with(source)).toMatchObject(expected);
});

test('some requests are allowed where permissions decide', () => {
  expect(['web', 'api', 'other'].filter((source) => decisions.mayConnect(source))).toEqual(['web', 'api']);
});

test('without intentions the default decides', () => {
  const of = (isAllowed: boolean) => new Decisions([], 'destination', isAllowed).with('db');
  expect([of(true).Allowed, of(false).Allowed]).toEqual([true, false]);
});
