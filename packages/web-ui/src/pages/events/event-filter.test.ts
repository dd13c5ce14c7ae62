import { eventQuery, names } from './event-filter';

test.each([
  ['', { subject: undefined, by: undefined }],
  ['web', { subject: 'service/web', by: undefined }],
  ['key/shop/', { subject: 'key/shop/', by: undefined }],
  ['by:on-call', { subject: undefined, by: 'on-call' }],
  ['node/n1 by:release pipeline', { subject: 'node/n1', by: 'release pipeline' }],
])('%j asks for %j', (text, expected) => {
  expect(eventQuery({ text, group: '', range: { since: '', until: '' } }, 'service')).toMatchObject(expected);
});

test('a group is the list of its kinds', () => {
  const range = { since: '1h', until: '2026-12-24T03:00:00Z' };
  expect(eventQuery({ text: '', group: 'keys', range }, 'service')).toMatchObject({
    kind: ['kv', 'session'],
    ...range,
  });
});

test('a bare name can be that of a node, or be looked for in all events of the catalog', () => {
  const filter = { text: 'c2', group: '', range: { since: '', until: '' } };
  expect(eventQuery(filter, 'node').subject).toBe('node/c2');
  expect(eventQuery(filter, 'any')).toMatchObject({ subject: undefined, kind: expect.arrayContaining(['check']) });
  const event = { Subject: 'service/api', Node: 'c2', ServiceID: 'api-2' };
  expect(['api', 'C2', 'api-2', 'api-'].map((name) => names(event, name))).toEqual([true, true, true, false]);
});
