import type { ServiceIntentions } from '../kinds/service-intentions';
import { createIntention, deleteIntention, deleteIntentionById, putIntention, updateIntention } from './change';
import { decodeIntention, type Intention } from './intention';
import { locationProblem, parseQualifiedName } from './qualified-name';

const intention = (more: object): Intention => {
  const decoded = decodeIntention({ SourceName: 'web', DestinationName: 'db', Action: 'allow', ...more });
  if (typeof decoded === 'string') throw new Error(decoded);
  return decoded;
};

const writtenBy = (change: ReturnType<typeof putIntention>): ServiceIntentions => {
  if (change.type !== 'write') throw new Error(JSON.stringify(change));
  return change.entry;
};

const at = (second: number) => ({ id: 'id-1', time: `2026-01-01T00:00:0${second}Z` });

test('the last intention takes the entry with it', () => {
  const one = writtenBy(putIntention(undefined, intention({})));
  const two = writtenBy(putIntention(one, intention({ SourceName: 'api' })));
  expect(writtenBy(deleteIntention(two, 'api'))).toEqual(one);
  expect(deleteIntention(one, 'web')).toEqual({ type: 'delete', name: 'db' });
  expect(deleteIntention(one, 'other')).toEqual({ type: 'none' });
});

test("the intention of a peer's service with the same name stays", () => {
  const one = writtenBy(putIntention(undefined, intention({})));
  const east = { ...one, Sources: one.Sources!.map((source) => ({ ...source, Peer: 'east' })) };
  expect(writtenBy(putIntention(east, intention({}))).Sources).toHaveLength(2);
  expect(deleteIntention(east, 'web')).toEqual({ type: 'none' });
});

test('an update by id keeps the time of creation', () => {
  const created = writtenBy(createIntention(undefined, intention({ Meta: { a: 'b' } }), at(1)));
  const updated = writtenBy(updateIntention([created], intention({ Action: 'deny' }), at(2)));
  expect(updated.Sources).toEqual([
    expect.objectContaining({
      Action: 'deny',
      LegacyID: 'id-1',
      LegacyCreateTime: at(1).time,
      LegacyUpdateTime: at(2).time,
    }),
  ]);
  expect(deleteIntentionById([updated], 'id-1')).toEqual({ type: 'delete', name: 'db' });
});

const legacy = writtenBy(createIntention(undefined, intention({}), at(1)));

test.each([
  [putIntention(undefined, intention({ Meta: { a: 'b' } })), 'Meta must not be specified'],
  [
    putIntention(undefined, intention({ SourcePeer: 'east' })),
    'SourcePeer field is not supported on this endpoint. Use config entries instead',
  ],
  [createIntention(undefined, intention({ ID: 'x' }), at(1)), 'ID must be empty when creating a new intention'],
  [
    createIntention(undefined, intention({ SourceName: '', Action: 'maybe' }), at(1)),
    "2 errors occurred:\n\t* SourceName must be set\n\t* Action must be set to 'allow' or 'deny'\n\n",
  ],
  [createIntention(legacy, intention({}), { ...at(1), id: 'id-2' }), 'Sources[1] defines "web" more than once'],
  [updateIntention([], intention({}), at(2)), "Cannot modify non-existent intention: 'id-1'"],
  [
    updateIntention([legacy], intention({ DestinationName: 'api' }), at(2)),
    'Cannot modify Destination partition/namespace/name for an intention once it exists.',
  ],
])('%j is refused: %s', (change, problem) => expect(change).toEqual({ type: 'refused', problem }));

test.each([
  ['web', { peer: '', partition: '', namespace: '', name: 'web' }],
  ['default/web', { peer: '', partition: '', namespace: 'default', name: 'web' }],
  ['part/ns/web', { peer: '', partition: 'part', namespace: 'ns', name: 'web' }],
  ['peer:east/web', { peer: 'east', partition: '', namespace: '', name: 'web' }],
  ['peer:east/ns/web', { peer: 'east', partition: '', namespace: 'ns', name: 'web' }],
  ['peer:east', 'need to specify the service name as well'],
  ['a/b/c/d', "input can contain at most two '/'"],
])('%s is read as %j', (given, expected) => expect(parseQualifiedName(given, true)).toEqual(expected));

test('intentions with ids exist in the default namespace only', () => {
  expect(locationProblem(intention({ SourceNS: 'Default' }))).toBeUndefined();
  expect(locationProblem(intention({ SourceNS: 'team' }))).toBe(
    'Invalid SourceNS(team): Namespaces is a Consul Enterprise feature',
  );
  expect(locationProblem(intention({ SourcePartition: 'team' }))).toBe(
    'Cannot specify a source partition with this endpoint',
  );
});
