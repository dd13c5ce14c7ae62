/** Checks the steps of a draft together, and completes the plan. */
import { createHash } from 'node:crypto';
import { PREPARED_QUERY } from '@tribune/model';
import type { BatchCommand } from '@tribune/state-store';
import { ANY_NAMESPACE, DEFAULT_NAME, tenantOf } from '@tribune/tenancy';
import { batchOf, sizeProblem } from './batch';
import type { Draft, Step } from './draft';
import { EntryFit } from './entry-fit';
import { keyEffects } from './key-effects';
import { callsOf, meshEffects, type MeshEffects } from './mesh-effects';
import { described, formOf, idText, isKey, KEY } from './objects';
import { checkOwners } from './ownership';

export interface Plan {
  /** If it has problems, the other members are empty. */
  readonly draft: Draft;
  /** The digests of the request and of the stored objects, with a dash between them. */
  readonly id: string;
  readonly effects: MeshEffects;
  /** Undefined if there is nothing to write. */
  readonly batch: BatchCommand | undefined;
}

const DIGEST_LENGTH = 16;

/** @param request what was asked, for the ID */
export function* planOf(
  draft: Draft,
  steps: Generator<void>,
  request: readonly (string | Uint8Array)[],
): Generator<void, Plan> {
  yield* steps;
  if (draft.problems.length === 0) yield* check(draft);
  if (draft.problems.length > 0) return { draft, id: '', effects: { calls: [], omitted: 0 }, batch: undefined };
  const asked = request.reduce((hash, part) => hash.update(part).update('\n'), createHash('sha256')).digest('hex');
  const id = [asked, yield* storedDigest(draft)].map((digest) => digest.slice(0, DIGEST_LENGTH)).join('-');
  return { draft, id, effects: yield* meshEffects(draft), batch: batchOf(draft) };
}

function* check(draft: Draft): Generator<void> {
  yield* checkOwners(draft);
  const fit = new EntryFit(draft);
  for (const step of draft.changes) {
    const problem = placementProblem(draft, step) ?? fit.problemOf(step);
    if (problem !== undefined) draft.refuse(step.place, step.place ? problem : `${described(step.id)}: ${problem}`);
    yield;
  }
  const problem = draft.surroundings.limitsChanges ? sizeProblem(draft) : undefined;
  if (problem !== undefined) draft.refuse('', problem);
}

function placementProblem({ surroundings }: Draft, { id, after }: Step): string | undefined {
  const { datacenter, primaryDatacenter, tenantExists } = surroundings;
  if (datacenter !== primaryDatacenter && id.kind !== KEY && id.kind !== PREPARED_QUERY)
    return `only the primary datacenter ${JSON.stringify(primaryDatacenter)} can write it, and an apply is one write in one datacenter`;
  if (id.kind === PREPARED_QUERY || !after) return undefined;
  const { partition, namespace } = tenantOf(id.name);
  const exists = tenantExists({ partition, namespace: namespace === ANY_NAMESPACE ? DEFAULT_NAME : namespace });
  return exists
    ? undefined
    : `the namespace ${JSON.stringify(namespace)} of the partition ${JSON.stringify(partition)} does not exist`;
}

/**
 * It covers the record, the objects of the directory, the canaries and proposals that it would end, and the effect on calls, which
 * also depends on other intentions.
 */
function* storedDigest(draft: Draft): Generator<void, string> {
  const { stored, recordKey, surroundings } = draft;
  const hash = createHash('sha256');
  const add = (...parts: readonly unknown[]): void => void hash.update(JSON.stringify(parts));
  add(surroundings.datacenter, recordKey, stored.tables.kv.get(recordKey)?.modifyIndex);
  for (const { id, before } of draft.steps.values())
    // The servers write the status of gateways and routes, so the index of an entry says too much.
    yield add(
      idText(id),
      before && (isKey(before) ? before.modifyIndex : [before.name, formOf(stored.tables, before)]),
    );
  for (const step of draft.changes) {
    // The first apply of a plan proposes its own values, and the second must still find the same ID.
    const others = keyEffects(draft, step).filter(
      ({ Kind, Effect }) => Kind === 'canary' || (Kind === 'proposal' && Effect !== 'completes'),
    );
    yield others.length > 0 ? add(others) : undefined;
  }
  for (const calls of callsOf(draft, new Map())) yield calls.length > 0 ? add(calls) : undefined;
  return hash.digest('hex');
}

/** Makes a plan without pauses. */
export function finished(planning: Generator<void, Plan>): Plan {
  for (let step = planning.next(); ; step = planning.next()) if (step.done) return step.value;
}
