import { changesOf, lanesOf, lanesOnNode, ownerOf } from './lanes';
import type { Change, CheckTimeline, Timeline } from './timeline';

const change = (Revision: number, Status: string): Change => ({
  ...{ Revision, Time: '', Action: '', Message: '', Status, Author: { Description: '', Node: '' } },
});
const check = (CheckID: string, ...Changes: Change[]): CheckTimeline => ({
  ...{ CheckID, Name: '', AtStart: 'passing', Changes },
});
const instance = (Node: string, ServiceID: string, ...Checks: CheckTimeline[]) => ({ Node, ServiceID, Checks });
const names = (timeline: Timeline) =>
  lanesOf(timeline).lanes.map(({ instance: name, check: { CheckID } }) => `${name} ${CheckID}`);

const timeline: Timeline = {
  Start: '',
  Nodes: [
    { Node: 'n1', Checks: [check('serfHealth', change(3, 'critical'))] },
    { Node: 'n2', Checks: [check('serfHealth', change(1, 'passing'))] },
  ],
  Instances: [instance('n2', 'web-10', check('http', change(2, 'warning'))), instance('n1', 'web-2', check('http'))],
};

test('a check of the node has a lane only if it has failed', () => {
  expect(names(timeline)).toEqual(['web-2 serfHealth', 'web-2 http', 'web-10 http']);
});

test('of a node its own checks come first, failed or not', () => {
  const onNode = { ...timeline, Nodes: timeline.Nodes.slice(1), Instances: timeline.Instances.slice(0, 1) };
  expect(lanesOnNode(onNode).lanes.map(({ instance: name }) => name)).toEqual(['n2', 'web-10']);
});

test('instances with the same ID are told apart by their nodes', () => {
  const Instances = ['n2', 'n1'].map((node) => instance(node, 'shop', check('http')));
  expect(lanesOf({ ...timeline, Nodes: [], Instances }).lanes.map(ownerOf)).toEqual(['shop on n1', 'shop on n2']);
});

test('the newest change comes first', () => {
  expect(changesOf(timeline).map(({ Revision }) => Revision)).toEqual([3, 2, 1]);
});

test('of many lanes those in trouble stay', () => {
  const calm = Array.from({ length: 100 }, (_, at) => instance('n3', `calm-${at}`, check('http')));
  const many = { ...timeline, Instances: [...calm, ...timeline.Instances] };
  expect(names(many)).toEqual(['web-2 serfHealth', 'web-10 http']);
  expect(lanesOf(many).hidden).toBe(101);
});

test('a change of a sidecar that two instances share is listed once', () => {
  const Instances = ['web-1', 'web-2'].map((id) => instance('n1', id, check('envoy', change(4, 'critical'))));
  expect(changesOf({ ...timeline, Nodes: [], Instances })).toHaveLength(1);
});
