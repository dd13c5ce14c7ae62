import { serviceDefaults } from './kinds/service-defaults';
import { serviceIntentions } from './kinds/service-intentions';
import { compileChain } from './chain/compile';
import { servicesLinkedTo } from './chain/sources';
import { resolvedExports } from './exports';
import { decideConnection, exactIntention, matchIntentions } from './intentions/match';
import { Decisions } from './intentions/decision';
import { entriesOf } from './testing/entries';

const entries = entriesOf(
  { Kind: 'service-intentions', Name: 'Web', Sources: [{ Name: 'api', Action: 'deny' }] } as never,
  { Kind: 'service-defaults', Name: 'WEB', Protocol: 'http' } as never,
  { Kind: 'service-resolver', Name: 'Web', Redirect: { Service: 'Other' } } as never,
  { Kind: 'service-defaults', Name: 'other', Protocol: 'http' } as never,
);
const stored = entries.ofKind(serviceIntentions).map((entry) => ({ entry, createIndex: 1, modifyIndex: 1 }));

describe('an entry for `Web` counts for the service `web`', () => {
  test('intentions, but names of callers are exact', () => {
    expect(decideConnection(stored, { source: 'api', destination: 'web' }).isAllowed).toBe(false);
    expect(decideConnection(stored, { source: 'Api', destination: 'web' }).isAllowed).toBe(true);
    expect(exactIntention(stored, { source: 'api', destination: 'wEb' })).toMatchObject({ DestinationName: 'Web' });
    expect(matchIntentions(stored, 'destination', 'web')).toHaveLength(1);
    const decisions = new Decisions(matchIntentions(stored, 'source', 'api'), 'destination');
    expect(decisions.with('web').Allowed).toBe(false);
  });

  test('its protocol and where its requests go', () => {
    const chain = compileChain({ service: 'web', datacenter: 'dc1', trustDomain: 'consul' }, entries);
    expect([chain.protocol, [...chain.targets.keys()]]).toEqual(['http', ['Other.default.default.dc1']]);
    expect(entries.get(serviceDefaults, 'Other')).toMatchObject({ Name: 'other' });
    expect(servicesLinkedTo('OTHER', entries)).toEqual(['OTHER', 'Web']);
  });

  test('exports', () => {
    const Services = [
      { Name: 'Web', Consumers: [{ Peer: 'east' }] },
      { Name: '*', Consumers: [{ Peer: 'west' }] },
    ];
    expect(
      resolvedExports(entriesOf({ Kind: 'exported-services', Name: 'default', Services } as never), 'default', [
        'web',
        'api',
      ]),
    ).toEqual([
      { Service: 'Web', Consumers: { Peers: ['east', 'west'] } },
      { Service: 'api', Consumers: { Peers: ['west'] } },
    ]);
  });
});

test('of two entries that an earlier version has stored, each spelling finds its own, and others that in lower case', () => {
  const both = ['Web', 'web'].map((Name, at) => ({
    entry: { ...serviceIntentions.type.zero, Name, Sources: [{ Name: `caller${at}`, Action: 'deny' }] },
    ...{ createIndex: 1, modifyIndex: 1 },
  })) as unknown as typeof stored;
  const callers = (name: string): readonly string[] =>
    matchIntentions(both, 'destination', name).map(({ SourceName }) => SourceName);
  expect([callers('Web'), callers('web'), callers('WEB')]).toEqual([['caller0'], ['caller1'], ['caller1']]);
});
