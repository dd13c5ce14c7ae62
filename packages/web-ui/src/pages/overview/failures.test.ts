import type { NodeRow, ServiceRow } from '../../live/rows';
import { causesOf } from './causes';
import { failuresOf } from './failures';

const HTTP = (at: number, error: string): string =>
  `HTTP GET http://10.22.0.${at}:80${at}/healthz: 503 Service Unavailable Output: {"error":"${error}"}`;
const service = (Name: string, at: number, Output: string, Passing = 4): ServiceRow => ({
  ...({ Name, Tags: null, InstanceCount: Passing + 1, ChecksCritical: 1, ChecksWarning: 0 } as ServiceRow),
  Instances: { Passing, Maintenance: 0, Warning: 0, Critical: 1 },
  Reason: { Node: `n${at}`, CheckID: 'c', Name: 'http', Output, Address: `10.22.0.${at}`, Instances: 1 },
});
const node = (at: number): NodeRow =>
  ({
    ...{ Node: `n${at}`, Address: `10.22.0.${at}`, Health: 'critical' },
    Reason: { Node: `n${at}`, Name: 'Serf Health Status', Output: 'Agent not live or unreachable' },
  }) as NodeRow;

const told = (services: readonly ServiceRow[], failedNodes: readonly NodeRow[] = []): readonly string[] =>
  failuresOf(
    causesOf({
      services,
      failedNodes,
      pulses: new Map(),
      upstreams: new Map(),
      serviceTimes: new Map(),
      downSince: () => undefined,
    }),
  ).map(
    ({ nodes, services: own, symptoms, text }) =>
      `${nodes.length} nodes, ${own.length} services, ${symptoms.length} symptoms: ${text}`,
  );

test('services that lose the same database are one failure, whatever their addresses are', () => {
  const lost = Array.from({ length: 30 }, (_, at) =>
    service(`a${at}`, at, HTTP(at, 'dial tcp 10.20.5.9:5432: refused')),
  );
  const others = [service('z1', 40, HTTP(40, 'no disk')), service('z2', 41, HTTP(41, 'no disk'), 0)];
  expect(told([...others, ...lost])).toEqual([
    // It is out, the others are only reduced.
    '0 nodes, 1 services, 0 symptoms: no disk',
    '0 nodes, 30 services, 0 symptoms: dial tcp 10.20.5.9:5432: refused',
    '0 nodes, 1 services, 0 symptoms: no disk',
  ]);
});

test('a rack of nodes is one failure, with the services on all of them', () => {
  const nodes = Array.from({ length: 30 }, (_, at) => node(at));
  const services = nodes.map((_, at) => service(`s${at}`, at, 'Agent not live or unreachable'));
  expect(told(services, nodes)).toEqual(['30 nodes, 0 services, 30 symptoms: Agent not live or unreachable']);
  expect(told([], nodes.slice(0, 3))).toHaveLength(3);
});
