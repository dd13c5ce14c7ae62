import { groupedEvents, subjectOfGroup } from './event-groups';
import type { EventRow } from './event-line';

const event = (Revision: number, Kind: EventRow['Kind'], Subject: string, own: Partial<EventRow> = {}): EventRow => ({
  ...{ Revision, Kind, Subject, Action: 'deleted', Message: '' },
  Time: new Date(Date.UTC(2026, 11, 24, 2, 0, Revision)).toISOString(),
  Author: { AccessorID: '', Description: '', Node: '', Address: '' },
  ...own,
});
const failed = (Revision: number, service: string, error = 'dial tcp 10.20.5.9:5432: refused'): EventRow =>
  event(Revision, 'check', `service/${service}`, {
    ...{ Action: 'passing → critical', Node: `n${Revision}`, ServiceID: `${service}-${Revision}`, CheckID: 'c' },
    Output: `HTTP GET http://10.1.1.${Revision}:80/: 503 Service Unavailable Output: {"error":"${error}"}`,
  });
const told = (events: readonly EventRow[]): readonly string[] =>
  groupedEvents(events, (node) => `10.1.1.${node.slice(1)}`).map((group) => {
    const { count, noun, services, folder } = subjectOfGroup(group);
    return [count, noun, services.join(), folder, group.text].filter(Boolean).join(' ');
  });

test('checks that fail with the same words are one line, also with others between them', () => {
  const lost = [20, 18, 16, 15].map((at) => failed(at, at > 16 ? 'a' : 'b'));
  expect(told([lost[0]!, event(19, 'kv', 'key/x'), ...lost.slice(1)])).toEqual([
    '4 instance a,b dial tcp 10.20.5.9:5432: refused',
    '1 key',
  ]);
});

test('failures hours apart are two, and other words are another failure', () => {
  const later = [30, 29, 28].map((at) => ({ ...failed(at, 'a'), Time: '2026-12-24T05:00:00Z' }));
  expect(told([...later, failed(3, 'a'), failed(2, 'a'), failed(1, 'a')])).toHaveLength(2);
  expect(told([failed(3, 'a', 'no disk'), failed(2, 'a', 'no disk'), failed(1, 'a')])).toHaveLength(3);
});

test('keys that a request or a script changes are one line, those that somebody changes by hand are not', () => {
  const keys = ['shop/old/a', 'shop/old/b/c', 'shop/old/d'];
  expect(told(keys.map((key) => event(7, 'kv', `key/${key}`)))).toEqual(['3 key shop/old/']);
  expect(told(keys.map((key, at) => event(9 - at, 'kv', `key/${key}`)))).toEqual(['3 key shop/old/']);
  expect(told(keys.map((key, at) => event(50 - at * 20, 'kv', `key/${key}`)))).toHaveLength(3);
});

test('nodes that fail one after the other are one line, and entries of one author are not', () => {
  const lost = [50, 30, 10].map((at) =>
    event(at, 'node', `node/n${at}`, { Action: 'node failed', Status: 'critical' }),
  );
  expect(told(lost)).toEqual(['3 node']);
  expect(told([3, 2, 1].map((at) => event(at, 'config', `service-router/s${at}`)))).toHaveLength(3);
});

test('checks that are removed together do not count as removed instances', () => {
  const removed = [3, 2, 1].map((at) => ({ ...failed(at, 'a'), Action: 'removed', Output: '' }));
  expect(told(removed)).toEqual(['3 check']);
});
