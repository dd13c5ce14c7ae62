import { schema } from '../description/json-schema';
import { eventSchema } from './past';
import { json, operations } from '../description/operation';
import { parameter, READ } from '../description/parameters';

const { string, boolean, integer, number, time, list, object, described, titled } = schema;

const lane = {
  AtStart: described('`registered`, or the status of a check; empty if it did not exist', string),
  Changes: described('From the oldest to the newest', list(eventSchema)),
};
const ofSidecar = {
  IsSidecar: described("In the timeline of a service: a check of the instance's sidecar proxy", boolean),
};
const checks = list(titled('CheckTimeline', object({ CheckID: string, Name: string, ...lane }, ofSidecar)));
const timelineRecord = titled(
  'Timeline',
  object({
    Start: time,
    Nodes: list(titled('NodeTimeline', object({ Node: string, ...lane, Checks: checks }))),
    Instances: list(
      titled(
        'InstanceTimeline',
        object({ Node: string, ServiceID: string, ServiceName: string, ...lane, Checks: checks }),
      ),
    ),
  }),
);
const span = (whenMissing: string) =>
  parameter('span', `How far to go back, from \`1m\` to \`7d\`. Default: \`${whenMissing}\``);
const TIMELINE = {
  query: [...READ, span('6h')],
  answer: json(timelineRecord),
};

const pulses = schema.map(
  described(
    'The worst status of each minute: `p41c2p` is 41 minutes passing from `Start` on, 2 critical, and passing since then. ' +
      '`p` passing, `w` warning, `c` critical, `m` maintenance, `-` not registered; no number: 1, or until now for the last',
    string,
  ),
);

const calmFor = schema.map(
  described(
    'Minutes between the last change of health and `Start`, for those that have changed in the week before it and not since',
    integer,
  ),
);

const COMMON = { limitedAs: 'Health', answeredBy: 'servers', isDiscovery: true } as const;

export const timeline = operations(COMMON, {
  'GET /v1/health/timeline/service/{service}': {
    summary: 'What happened to the instances of a service, their checks, their sidecar proxies and their nodes',
    needs: ['node:read', 'service:read'],
    ...TIMELINE,
  },
  'GET /v1/health/timeline/node/{node}': {
    summary: 'What happened to a node, its instances and their checks',
    needs: ['node:read', 'service:read'],
    ...TIMELINE,
  },
  'GET /v1/health/timeline/instances': {
    summary: 'How many instances of all services were not passing. A sidecar proxy counts as a part of its instance',
    needs: ['node:read', 'service:read'],
    hasAnyNamespace: true,
    query: [
      ...(['dc', 'stale'] as const),
      span('3h'),
      parameter('until', 'Where the span ends: a time, or how long ago, such as `2h`. Default: this moment'),
    ],
    answer: json(
      object({
        Start: described('Of the first step', time),
        StepSeconds: number,
        Critical: described('The most at the same time in each step. The last step contains the end', list(integer)),
        Warning: list(integer),
        CompleteSince: described('The history may have nothing older', time),
        FailedNodes: described(
          'When a check of a node itself has become critical, the newest first',
          list(object({ Time: time, Node: string })),
        ),
        ResultsFilteredByACLs: boolean,
      }),
    ),
  },
  'GET /v1/health/timeline/services': {
    summary: 'The last hour of all services whose health has changed. With `ns=*`, the keys are `<namespace>/<name>`',
    needs: ['node:read', 'service:read'],
    hasAnyNamespace: true,
    query: READ,
    answer: json(object({ Start: time, Services: pulses, CalmFor: calmFor })),
  },
  'GET /v1/health/timeline/nodes': {
    summary: 'The last hour of all nodes whose health has changed',
    needs: ['node:read', 'service:read'],
    query: READ,
    answer: json(object({ Start: time, Nodes: pulses, CalmFor: calmFor })),
  },
});
