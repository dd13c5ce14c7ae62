import { canReadEntry, may, toRead } from '@tribune/acl';
import { serviceIntentions } from '@tribune/config-entry';
import { changedCalls, decidesCalls, type CallComparison, type ChangedCall } from '@tribune/config-entry/changed-calls';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { ANY_NAMESPACE, type StoredName } from '@tribune/tenancy';
import { MeshCalls } from '../ui/mesh-calls';
import type { Draft } from './draft';

const CALLS_MAX = 1_000;

export interface MeshEffects {
  readonly calls: ChangedCall[];
  omitted: number;
}

/**
 * Returns the calls whose verdict the plan changes, as far as the token may see them. Besides the services that intentions name,
 * these are the callers whose proxies have the destination as an upstream.
 */
export function* meshEffects(draft: Draft): Generator<void, MeshEffects> {
  const effects: MeshEffects = { calls: [], omitted: 0 };
  if (!draft.changes.some(({ id }) => decidesCalls(id))) return effects;
  const { authorizer } = draft.surroundings.grant;
  const isVisible = ({ source, destination }: ChangedCall): boolean =>
    canReadEntry(authorizer, { kind: serviceIntentions.kind, name: destination }) ||
    may(authorizer, toRead.intention(source));
  for (const calls of callsOf(draft, yield* upstreamCallers(draft))) {
    for (const call of calls.filter(isVisible))
      if (effects.calls.length < CALLS_MAX) effects.calls.push(call);
      else effects.omitted++;
    yield;
  }
  return effects;
}

/** Yields the changed calls by destination, whatever the token may see. */
export function callsOf(draft: Draft, known: CallComparison['known']): Iterable<readonly ChangedCall[]> {
  const { stored, after, changes, surroundings } = draft;
  const changed = changes.map(({ id }) => id).filter(decidesCalls);
  if (changed.length === 0) return [];
  const entries = { before: new StoredEntries(stored.tables), after: new StoredEntries(after) };
  return changedCalls({ ...entries, changed, known, byDefault: surroundings.byDefault });
}

function* upstreamCallers({ after, surroundings }: Draft): Generator<void, CallComparison['known']> {
  const { datacenter, grant, tenant } = surroundings;
  const request = { datacenter, authorizer: grant.authorizer, tenant: { ...tenant, namespace: ANY_NAMESPACE } };
  const calls = new MeshCalls(request, new StoredEntries(after));
  for (const instance of after.services.rows()) yield calls.addProxy(instance);
  return new Map<StoredName, StoredName[]>(
    [...calls.callers].map(([destination, sources]) => [destination, [...sources.keys()]]),
  );
}
