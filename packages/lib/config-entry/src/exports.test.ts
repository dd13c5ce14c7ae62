import { importedServices, resolvedExports } from './exports';
import { serviceIntentions } from './kinds/service-intentions';
import { entriesOf } from './testing/entries';

test('a wildcard exports all services, and peers are named once', () => {
  const entries = entriesOf({
    Kind: 'exported-services',
    Name: 'default',
    Services: [
      { Name: '*', Consumers: [{ Peer: 'west' }] },
      { Name: 'web', Consumers: [{ Peer: 'west' }, { Peer: 'east' }] },
      { Name: 'db', Consumers: [{ Partition: 'team' }] },
    ],
  } as never);
  expect(resolvedExports(entries, 'default', ['consul', 'web', 'api'])).toEqual([
    { Service: 'api', Consumers: { Peers: ['west'] } },
    { Service: 'db', Consumers: {} },
    { Service: 'web', Consumers: { Peers: ['east', 'west'] } },
  ]);
});

test('services are imported from the peers of their intentions', () => {
  const source = (Name: string, Peer?: string): object => ({ Name, Peer, Action: 'allow' });
  const entries = entriesOf(
    {
      Kind: 'service-intentions',
      Name: 'web',
      Sources: [source('a', 'west'), source('b', 'east'), source('c')],
    } as never,
    { Kind: 'service-intentions', Name: 'api', Sources: [source('a', 'west'), source('b', 'west')] } as never,
  );
  expect(importedServices(entries.ofKind(serviceIntentions))).toEqual([
    { Service: 'api', SourcePeer: 'west' },
    { Service: 'web', SourcePeer: 'east' },
    { Service: 'web', SourcePeer: 'west' },
  ]);
});

test('nothing is exported without an entry', () =>
  expect(resolvedExports(entriesOf(), 'default', ['web'])).toEqual([]));
