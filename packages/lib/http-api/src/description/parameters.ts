import { ROWS, ROWS_MAX } from './choices';
import { schema, type JsonSchema } from './json-schema';

/** A parameter in the query of a request. */
export interface Parameter<Name extends string = string, T = unknown> {
  readonly name: Name;
  readonly description: string;
  readonly schema: JsonSchema<T>;
  readonly required?: boolean;
  /** With it, only servers know the answer. */
  readonly askedOfServers?: boolean;
}

export const parameter = <const Name extends string, T = string>(
  name: Name,
  description: string,
  of: JsonSchema<T> = schema.string as JsonSchema as JsonSchema<T>,
): Parameter<Name, T> => ({ name, description, schema: of });

export const required = <P extends Parameter>(one: P): P & { readonly required: true } => ({ ...one, required: true });

/** A parameter about something that only servers have, such as the journal. */
export const ofServers = <P extends Parameter>(one: P): P => ({ ...one, askedOfServers: true });

/** Its presence counts, whatever the value. */
export const flag = { type: 'boolean', enum: [true] } as JsonSchema<true>;
const texts = schema.list(schema.string);

/** Parameters that mean the same in every operation that has them. */
const SHARED = {
  cached: parameter('cached', "Accepts a response from the agent's cache", flag),
  cas: parameter('cas', 'Writes only if the row still has this index; 0: only if it does not exist', schema.uint64),
  consistent: parameter('consistent', 'The leader confirms its leadership with a quorum before it responds', flag),
  dc: parameter('dc', 'The datacenter. Default: that of the agent'),
  filter: parameter('filter', 'An expression that rows must match, such as `ServiceMeta.version == "2"`'),
  index: parameter('index', 'Waits until the result has a higher index than this', schema.uint64),
  leader: parameter(
    'leader',
    'The default consistency: the response includes every write that was acknowledged before',
    flag,
  ),
  locality: parameter(
    'locality',
    'Instances of this zone come first, then those of its region: `<region>/<zone>` or `<region>`. `_agent`: the locality of the queried agent',
  ),
  max_stale: parameter('max_stale', 'As `stale`, unless the state of the server is older than this, such as `10s`'),
  'missing-permission': parameter(
    'missing-permission',
    'With a list: the header `X-Tribune-Missing-Permission` names what the token lacks to see every possible row',
    flag,
  ),
  'merge-central-config': parameter(
    'merge-central-config',
    'Adds the settings of `proxy-defaults` and `service-defaults` to proxies',
    flag,
  ),
  message: parameter('message', 'The reason for the change, for its history. At most 512 bytes'),
  near: parameter('near', 'Sorts by distance from this node. `_agent`: from the responding agent'),
  'node-meta': parameter('node-meta', 'Only nodes with this metadata, as `key:value`. Can be repeated', texts),
  passing: parameter('passing', 'Only instances whose checks all pass', schema.boolean),
  pretty: parameter('pretty', 'Indents the JSON', flag),
  stale: parameter('stale', 'Any server responds, even without a leader', flag),
  tag: parameter('tag', 'Only instances with this tag. Can be repeated', texts),
  wait: parameter('wait', 'The longest wait for a change, such as `5m`'),
} as const;

export type SharedParameters = typeof SHARED;
export type SharedName = keyof SharedParameters;
export const SHARED_PARAMETERS: readonly Parameter[] = Object.values(SHARED);

export const CONSISTENCY = ['dc', 'stale', 'consistent', 'leader', 'max_stale'] as const;
/** Consistency, and how long to wait for a change. */
export const READ = [...CONSISTENCY, 'cached', 'index', 'wait'] as const;

export const LIMIT = parameter('limit', `At most this many, up to ${ROWS_MAX}; ${ROWS} by default`, schema.integer);

/** For operations that remove nodes and instances. */
export const LASTING = parameter(
  'lasting',
  'A live node, or an instance that recovers, does not return automatically after its removal',
  flag,
);

/** For operations that report a failed condition with the status 409. */
export const UNCHANGED = parameter(
  'cas',
  'Fails with 409 unless the object still has this `ModifyIndex`; 0: unless it does not exist',
  schema.uint64,
);
