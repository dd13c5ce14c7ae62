import type { Grant } from '@tribune/acl';
import { asksForPeer, showsTenants } from '@tribune/http-api';
import type { Topic } from '@tribune/protocol';
import type { Permit } from '@tribune/replica';
import { hasStaged, inTenant, StagedTables, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import type { Call } from '../call';
import type { Question } from './answer-cache';
import { queryOfPeer } from './imported-answers';
import { queryFor, type Evaluate, type ReadAccess } from './read-access';
import { TRANSPORT_PARAMETERS, type ReadOptions } from './read-options';

export interface ReadSpec {
  /** Topics that a partial view must have for this query. */
  readonly topics: readonly Topic[];
  readonly access: ReadAccess;
  /** Runs the query; errors are sent to the client. For a blocking query it can run again after the call has ended. */
  readonly evaluate: Evaluate;
  /**
   * `kv`: bare errors. `session`: errors carry the index headers. `discovery`: also `X-Consul-Effective-Consistency`.
   * `plain`: only errors carry the index headers.
   */
  readonly family: 'kv' | 'session' | 'discovery' | 'plain';
  /** What the keys begin with that are read: some clients can get other values of them. */
  readonly keys?: string;
  /** The query lists the rows of all tenants, and chooses among them itself. */
  readonly crossesTenants?: boolean;
  /** Supports `?cached`. */
  readonly cacheable?: boolean;
  /** Anything else than path and parameters that the answer depends on. */
  readonly variant?: string;
  /** As if every request had `?cached`. */
  readonly alwaysCached?: boolean;
  /**
   * Returns whether the result depends on the servers' configuration. If so, a client agent with access control forwards the
   * request, and uses its own configuration only during an outage. If not, it responds itself, after a brief fence.
   */
  readonly needsServerSettings?: (tables: ReadTables) => boolean;
  /** An unknown token counts as the anonymous one. */
  readonly acceptsAnyToken?: boolean;
  /** Consul ignores `?dc` here. */
  readonly ignoresDatacenter?: boolean;
}

/** A read that is in progress. */
export interface ReadRequest {
  readonly call: Call;
  readonly spec: ReadSpec;
  readonly options: ReadOptions;
  /** Of the question, without the token. */
  readonly key: string;
  /** `?cached`, and not the first such request. */
  readonly isHit: boolean;
}

/** A read whose token is resolved. */
export interface GrantedRead extends ReadRequest {
  readonly grant: Grant;
  readonly question: Question;
  /** Only this client may get the answer: a key has a value for some clients. */
  readonly isPersonal: boolean;
  /** On a client agent with access control: the same as `grant`. */
  readonly permit: Permit | undefined;
}

export function keyOf(call: Call, { variant }: Pick<ReadSpec, 'variant'>): string {
  const content = call.query.size === 0 ? '' : call.query.canonical(TRANSPORT_PARAMETERS);
  const key = `${call.layout[0]}${call.path}?${content}${variant ? `#${variant}` : ''}`;
  return call.hasTenants ? `${call.tenant.partition}/${call.tenant.namespace} ${key}` : key;
}

/** The tenant's rows are chosen first, and the token's among them: hidden rows of other tenants must not be reported. */
function ofTenant({ call, spec }: ReadRequest, evaluate: Question['evaluate']): Question['evaluate'] {
  if (spec.crossesTenants) return evaluate;
  // A blocking query can be evaluated again after tenants were turned on.
  if (!call.hasTenants) return (tables) => evaluate(showsTenants() ? inTenant(tables, DEFAULT_TENANT) : tables);
  const { tenant } = call;
  return (tables) => evaluate(inTenant(tables, tenant));
}

export function grantedRead(request: ReadRequest, grant: Grant, tables: ReadTables, permit?: Permit): GrantedRead {
  const { call, spec, key } = request;
  if (!permit && spec.keys !== undefined && hasStaged(tables, spec.keys)) return personalRead(request, grant);
  const isOfPeer = asksForPeer(call.reach, call.query);
  const { scope, evaluate } = isOfPeer
    ? { scope: '', evaluate: queryOfPeer(call, spec.evaluate, grant) }
    : queryFor(spec.access, spec.evaluate, grant);
  const question = {
    key: scope === '' ? key : `${key}@${scope}`,
    layout: call.layout,
    evaluate: isOfPeer ? evaluate : ofTenant(request, evaluate),
  };
  // Named one by one: V8 is slow to spread an object and add to it.
  return {
    call,
    spec,
    options: request.options,
    key,
    isHit: request.isHit,
    grant,
    question,
    isPersonal: false,
    permit,
  };
}

function personalRead(request: ReadRequest, grant: Grant): GrantedRead {
  const { call, spec, key } = request;
  const { node, address } = call.caller.origin;
  const reader = { node, address, accessor: grant.accessor };
  const { scope, evaluate } = queryFor(spec.access, spec.evaluate, grant);
  const question: Question = {
    key: `${key}@${scope}%${JSON.stringify(reader)}`,
    layout: call.layout,
    evaluate: ofTenant(request, (tables) => evaluate(new StagedTables(tables, reader))),
  };
  return { ...request, grant, question, isPersonal: true, permit: undefined };
}
