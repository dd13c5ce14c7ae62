import type { Stored } from '../kind';
import { serviceIntentions, type ServiceIntentions } from '../kinds/service-intentions';
import { entriesOf } from '../testing/entries';
import { coveringNames, decideConnection, exactIntention, listIntentions, matchIntentions } from './match';

const entry = (Name: string, ...Sources: readonly object[]) => ({ Kind: 'service-intentions', Name, Sources });

const all: readonly Stored<ServiceIntentions>[] = entriesOf(
  entry(
    'db',
    { Name: 'web', Action: 'allow' },
    { Name: '*', Action: 'deny' },
    { Name: 'web', Peer: 'east', Action: 'deny' },
  ),
  entry('*', { Name: 'admin', Action: 'allow' }),
  entry('api', { Name: 'web', Permissions: [{ Action: 'allow', HTTP: { PathPrefix: '/' } }] }),
)
  .ofKind(serviceIntentions)
  .map((one) => ({ entry: one, createIndex: 1, modifyIndex: 2 }));

const pairs = (found: ReturnType<typeof listIntentions>): readonly string[] =>
  found.map(({ SourcePeer, SourceName, DestinationName }) => `${SourcePeer}/${SourceName} > ${DestinationName}`);

test('the most exact intentions come first', () => {
  expect(pairs(listIntentions(all))).toEqual(['/web > api', '/web > db', 'east/web > db', '/* > db', '/admin > *']);
});

test('a match includes wildcards, and a source only its own cluster', () => {
  expect(pairs(matchIntentions(all, 'source', 'web'))).toEqual(['/web > api', '/web > db', '/* > db']);
  expect(pairs(matchIntentions(all, 'destination', 'api'))).toEqual(['/web > api', '/admin > *']);
  expect(pairs(matchIntentions(all, 'source', 'web', { isExternal: (name) => name === 'db' }))).toEqual(['/web > api']);
});

test('an exact pair includes no wildcards', () => {
  expect(exactIntention(all, { source: 'web', sourcePeer: 'east', destination: 'db' })).toMatchObject({
    Action: 'deny',
    ModifyIndex: 2,
  });
  expect(exactIntention(all, { source: 'other', destination: 'db' })).toBeUndefined();
});

test.each([
  ['web', 'db', true],
  ['other', 'db', false],
  ['admin', 'cache', true],
  ['admin', 'db', false],
  ['other', 'cache', true],
  ['web', 'api', false],
])('%s may connect to %s: %s', (source, destination, expected) => {
  expect(decideConnection(all, { source, destination }).isAllowed).toBe(expected);
});

test('the default decides where no intention does', () => {
  const decision = decideConnection(all, { source: 'a', destination: 'b' }, { isAllowedByDefault: false });
  expect(decision).toEqual({ isAllowed: false, intention: undefined });
});

test('intentions for a named port come before those for its service', () => {
  const ports = [
    ...all,
    {
      ...all[0]!,
      entry: { ...all[0]!.entry, Name: 'db:admin', Sources: [{ ...all[0]!.entry.Sources![0]!, Action: 'deny' }] },
    },
  ];
  const isAllowed = (source: string, destination: string): boolean =>
    decideConnection(ports, { source, destination }).isAllowed;
  expect([isAllowed('web', 'db'), isAllowed('web', 'db:admin'), isAllowed('web', 'db:other')]).toEqual([
    true,
    false,
    true,
  ]);
  expect(isAllowed('other', 'db:admin')).toBe(false);
});

test.each(['db', 'DB', 'api', 'db:admin', 'other', '*'])(
  'the entries that cover %s have all its intentions',
  (name) => {
    const names = coveringNames(name).map((one) => one.toLowerCase());
    const covering = all.filter(({ entry }) => names.includes(entry.Name));
    expect(covering.length).toBeLessThan(all.length);
    expect(matchIntentions(covering, 'destination', name)).toEqual(matchIntentions(all, 'destination', name));
  },
);
