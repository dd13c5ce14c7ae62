import type { Change, CheckTimeline, Timeline } from '../../service/timeline/timeline';
import { failureOf } from './failure';

const change = (time: string, Status: string, rest: Partial<Change> = {}): Change => ({
  ...{ Revision: 1, Time: `2026-01-01T${time}Z`, Action: '', Message: '', Status, Output: `${Status}!\nmore` },
  Author: { Description: '', Node: 'server-1' },
  ...rest,
});
const check = (Name: string, AtStart: string, Changes: readonly Change[]): CheckTimeline => ({
  ...{ CheckID: Name, Name, AtStart, Changes },
});
const timeline = (own: readonly CheckTimeline[], services: readonly CheckTimeline[] = []): Timeline => ({
  Start: '2026-01-01T00:00:00Z',
  Nodes: [{ Node: 'n', Checks: own }],
  Instances: [{ Node: 'n', ServiceID: 'web-1', Checks: services }],
});
const texts = (of: Timeline): readonly string[] => failureOf(of).map(({ text }) => text);

test('begins with the check of the node, and names what failed with it', () => {
  const ping = check('ping', 'critical', [
    change('10:00:00', 'passing'),
    change('12:00:00', 'critical', { Author: { Description: 'monitor', Node: 'server-1' } }),
    change('12:05:00', 'critical'),
  ]);
  const services = [
    check('http', 'passing', [change('12:00:30', 'critical')]),
    check('long before', 'passing', [change('11:00:00', 'critical')]),
    check('well again', 'passing', [change('12:00:40', 'critical'), change('12:01:00', 'passing')]),
  ];
  const steps = failureOf(timeline([ping], services));
  expect(steps.map(({ text, isDecisive }) => [text, isDecisive])).toEqual([
    ['ping: critical!', true],
    ['web-1: http: critical!', false],
  ]);
  expect(steps[0]).toMatchObject({ passingMs: 2 * 3_600_000, note: 'reported by monitor' });
});

test('tells how gossip finds out', () => {
  const serf = check('serfHealth', 'passing', [change('12:00:00', 'critical', { CheckID: 'serfHealth' })]);
  expect(failureOf(timeline([serf]))[0]?.note).toBe('no answer to the probes of other nodes, recorded by server-1');
});

test('gossip tells who suspected the node first', () => {
  const serf = check('serfHealth', 'passing', [change('12:00:00', 'critical', { CheckID: 'serfHealth' })]);
  const steps = [
    { Time: '2026-01-01T11:59:59Z', Node: 'n', Event: 'failed' },
    { Time: '2026-01-01T11:59:58Z', Node: 'n', Event: 'suspected', By: 'server-2' },
    { Time: '2026-01-01T09:00:00Z', Node: 'n', Event: 'joined' },
  ] as const;
  expect(failureOf(timeline([serf]), steps).map(({ text }) => text)).toEqual([
    'gossip: suspected by server-2',
    'serfHealth: critical!',
  ]);
});

test('says nothing if the node is well or was critical from the start', () => {
  expect(texts(timeline([check('ping', 'critical', [])]))).toEqual([]);
  expect(texts(timeline([check('ping', 'passing', [change('12:00:00', 'critical', { Action: 'removed' })])]))).toEqual(
    [],
  );
  expect(texts(timeline([check('ping', 'critical', [change('12:00:00', 'critical')])]))).toEqual([]);
});

test('maintenance and drain are no part of a failure', () => {
  const ping = check('ping', 'passing', [change('12:00:00', 'critical')]);
  const ended = check('_node_maintenance', '', [
    change('11:59:05', 'critical', { Action: 'maintenance on' }),
    change('11:59:10', 'critical', { Action: 'maintenance off' }),
  ]);
  const drain = check('_node_drain', '', [change('09:00:00', 'critical', { Action: 'drain on' })]);
  expect(texts(timeline([ended, drain, ping]))).toEqual(['ping: critical!']);
});
