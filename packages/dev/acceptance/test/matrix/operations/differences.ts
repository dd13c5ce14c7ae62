import type { Response } from '../transports/messages';

/**
 * - `content`: only the status and the markers are compared.
 * - A pattern: the parts of the body that match it are not compared.
 */
type Difference = 'content' | RegExp;

/**
 * The intended differences between paths. Everything else must be equal byte for byte, but a route with
 * `answeredBy: 'agent'` describes its agent, and is compared only among the paths to that one.
 */
const DIFFERENCES: readonly (readonly [operations: RegExp, Difference, reason: string])[] = [
  [/agent\/(host|metrics|monitor|self)|GET \/(metrics|readyz)/, 'content', 'It reports measurements of this moment.'],
  [/^grpc\.health/, /NOT_(?=SERVING)/g, 'As with /readyz, an agent that is busy at this moment is not ready.'],
  [
    /autopilot\/(health|state)|raft\/servers|Operator\.(AutopilotState|ServerHealth)/,
    'content',
    'It has times of last contact.',
  ],
  [
    /raft\/configuration|RaftGetConfiguration/,
    /"LastIndex":"?\d+/g,
    'It reports how far each log reaches at this moment.',
  ],
  [/coordinate\/(datacenters|nodes)|Coordinate\.List/, 'content', 'Each server keeps measuring its distances.'],
  [
    /namespace-usage/,
    /(?<="Name":"default"[^}]*)"Bytes":\d+/g,
    "The servers' own rows count for `default`, but wake no query.",
  ],
  [/operator\/top/, /"Clients":.*\]/gs, 'It ranks the requests of this moment, and names their tokens.'],
  [/acl\/denials/, /"Denials":.*\]/gs, 'The refused requests of the other paths add denials.'],
  [/operator\/status/, /"LastSnapshotAt":[^,]+/g, 'The other paths save snapshots.'],
  [/connect\/ca\/roots/, /"DaysRemaining":\d+/g, 'It counts down with the clock, and is not part of the state.'],
  [/\?watchers/, 'content', 'The other paths add watchers.'],
  [/GET \/v1\/snapshot|\bSign$|^xDS/, 'content', 'Each archive and certificate is made anew.'],
  [/\/execute|Execute|WatchServers/, 'content', 'The result is shuffled.'],
  [/\?expanded|\?explain/, /"(ResolvedBy)?Agent":"\w+"/g, 'It names the agent that has responded.'],
  [
    /health\/timeline\/(nodes|services)\b/,
    /"Start":"[^"]+"|(?<=":")[-pmwc\d]+(?=[-pmwc]")/g,
    'Its period ends now, and each server assigns a change to the minute in which it has looked. The latest status is compared.',
  ],
  [/health\/timeline/, /"(Start|End)":"[^"]+"/g, 'Its period ends now.'],
  [
    /operator\/usage|\/explain$/,
    /"(ConsistencyLevel|LastContact)":[^,]+/g,
    "As in Consul, the body repeats the response's headers.",
  ],
  [/\/ListDatacenters/, /"hasTenants":\w+|"revision":"\d+/g, 'It tells whether the call has named a tenant.'],
  [
    /v1\/watch|^tribune\.|^Subscribe/,
    /^id: .*|"(revision|index)":"?\d+/gim,
    'It has the revision of the cluster, which background work raises.',
  ],
];

export const differenceOf = (operation: string): Difference | undefined =>
  DIFFERENCES.find(([operations]) => operations.test(operation))?.[1];

export function comparedPart(operation: string, { body }: Response): string {
  const difference = differenceOf(operation);
  return difference instanceof RegExp ? body.replace(difference, '') : body;
}

/** The other headers describe the connection, the source of the response and its age. The index has a check of its own. */
export const COMPARED_HEADERS = [
  'content-type',
  'x-consul-results-filtered-by-acls',
  'x-consul-default-acl-policy',
  'x-tribune-missing-permission',
  'x-tribune-error',
];

/** As in Consul, cached reads of a service's health do not report hidden rows. */
export const mayLack = ({ replay }: Response, header: string): boolean =>
  header === 'x-consul-results-filtered-by-acls' && /health\/(service|connect)\/.*\bcached\b/.test(replay());
