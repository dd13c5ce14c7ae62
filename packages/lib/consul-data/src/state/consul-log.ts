import { TokenIndex } from '@tribune/acl';
import { TemplateLimitError } from '@tribune/formats/interpolation';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { PREPARED_QUERY } from '@tribune/model';
import type { PreparedQuery } from '@tribune/http-api';
import type { StateMachine } from '@tribune/state-store';
import { compileTemplate, conflictOf, isTemplate } from '@tribune/state-store/prepared-queries';
import { unpackFirst } from '../archive/unpack';
import { isAclRequest, replayAcl } from './consul-acl-log';
import { replayAuthority } from './consul-authority-log';
import { deleteEntry, replayConfigEntry, writeEntry } from './consul-entry-log';
import { featureGatesCommand } from './consul-feature-gates';
import { intentionCommand } from './consul-intentions';
import { indexOf, membersOf, textOf } from './consul-json';
import { autopilotOf, coordinatesOf, queryOf } from './consul-objects';
import { isPeeringRequest, replayPeering } from './consul-peerings';
import { countUnsupported, RECORD, unsupportedName } from './consul-rows';
import {
  replayDeregistration,
  replayKey,
  replayRegistration,
  replaySession,
  replayTransaction,
} from './consul-table-log';
import { isOfOtherTenant, OTHER_TENANTS } from './consul-tenants';
import { replayChoice } from './consul-virtual-log';
import { notesIn, switchIn, SYSTEM_METADATA, type ReplayNotes } from './replay-notes';
import { rejectIf, Rejection, ReplayStep } from './replay-step';

/** A request in Consul's log. */
export interface ConsulRequest {
  readonly index: number;
  readonly type: number;
  /** MessagePack for all types that have a place here, but Protobuf for peerings. */
  readonly content: Buffer;
}

/** How to replay a request, and what it is about. One whose effect depends on no rule of Consul has no subject. */
type Handler = readonly [replay: (step: ReplayStep, value: PackedValue) => void, subject?: string];

const withMembers =
  (replay: (step: ReplayStep, request: PackedMap) => void): Handler[0] =>
  (step, value) =>
    replay(step, membersOf(value, 'A request'));

const CHOSEN_ADDRESS = 43;

const HANDLERS: ReadonlyMap<number, Handler> = new Map<number, Handler>([
  [RECORD.register, [withMembers(replayRegistration), 'catalog']],
  [RECORD.deregister, [withMembers(replayDeregistration), 'catalog']],
  [RECORD.kv, [withMembers(replayKey), 'keys']],
  [RECORD.session, [withMembers(replaySession), 'sessions']],
  [RECORD.tombstone, [withMembers(reapTombstones)]],
  [RECORD.coordinates, [(step, value) => step.run({ type: 'coordinate-update', updates: coordinatesOf(value) })]],
  [RECORD.preparedQuery, [withMembers(replayQuery), 'prepared queries']],
  [RECORD.txn, [withMembers(replayTransaction), 'transactions']],
  [RECORD.autopilot, [withMembers(replayAutopilot), 'settings']],
  [RECORD.intention, [withMembers(replayIntention), 'intentions']],
  [RECORD.certificates, [withMembers(replayAuthority), 'certificate authority']],
  [RECORD.configEntry, [replayConfigEntry, 'configuration entries']],
  [RECORD.featureGates, [replayFeatureGates, 'settings']],
  [SYSTEM_METADATA, [withMembers(replayMetadata)]],
  [CHOSEN_ADDRESS, [withMembers(replayChoice), 'virtual addresses']],
]);

/** Consul never rejects these operations on keys, and the serial numbers of certificates are no part of the state here. */
const isUnconditional = (type: number, value: PackedValue): boolean =>
  (type === RECORD.kv || type === RECORD.certificates) &&
  ['set', 'delete', 'delete-tree', 'increment-provider-serial'].includes(textOf(value as PackedMap, 'Op'));

/** Applies Consul's log to a state that was read from its snapshot. */
export class ConsulReplay {
  /** Ends the replay, for a state machine that is used further. */
  readonly close: () => void;

  /** @param unverified counts the requests for which the replay has decided what Consul did, by subject */
  constructor(
    private readonly machine: StateMachine,
    private readonly unsupported: Map<string, number>,
    public notes: ReplayNotes = {},
    readonly unverified = new Map<string, number>(),
  ) {
    // Requests name tokens by accessor, and each login writes one.
    const accessors = new TokenIndex(machine.view);
    this.close = machine.view.follow((_revision, deltas) => accessors.apply(deltas), ['entries']);
  }

  apply({ index, type, content }: ConsulRequest): void {
    this.machine.applyForeign(index, (transaction) => {
      const step = new ReplayStep(transaction, this.notes);
      try {
        this.replay(step, type, content);
      } catch (error) {
        if (error instanceof Rejection) return false;
        throw error;
      }
      this.notes = step.notes;
      for (const name of step.leftOut) countUnsupported(this.unsupported, name);
      return true;
    });
  }

  private replay(step: ReplayStep, type: number, content: Buffer): void {
    if (isPeeringRequest(type)) {
      this.count('peerings');
      return replayPeering(step, type, content);
    }
    const [replay, subject] = handlerOf(type) ?? [];
    if (!replay) return step.leaveOut(unsupportedName(type));
    const value = unpackFirst(content, 1)[0]!;
    if (isOfOtherTenant(value)) return step.leaveOut(OTHER_TENANTS);
    if (subject !== undefined && !isUnconditional(type, value)) this.count(subject);
    replay(step, value);
  }

  private count(subject: string): void {
    this.unverified.set(subject, (this.unverified.get(subject) ?? 0) + 1);
  }
}

const handlerOf = (type: number): Handler | undefined =>
  isAclRequest(type) ? [withMembers((step, request) => replayAcl(step, type, request)), 'ACLs'] : HANDLERS.get(type);

function reapTombstones(step: ReplayStep, request: PackedMap): void {
  step.run({ type: 'tombstone-reap', throughIndex: indexOf(request, 'ReapIndex') });
}

function replayQuery(step: ReplayStep, request: PackedMap): void {
  const { entries, sessions } = step.tables;
  const row = queryOf(request.get('Query') ?? null);
  if (textOf(request, 'Op') === 'delete') return step.remove(entries.get(PREPARED_QUERY, row.name));
  const query = JSON.parse(row.value) as PreparedQuery;
  const session = row.session && sessions.get(row.session)?.id;
  rejectIf(session === undefined || conflictOf(step.tables, query) !== undefined || !compiles(query));
  step.set({ ...row, session: session! });
}

function compiles(query: PreparedQuery): boolean {
  try {
    if (isTemplate(query)) compileTemplate(query);
    return true;
  } catch (error) {
    return error instanceof TemplateLimitError;
  }
}

function replayAutopilot(step: ReplayStep, request: PackedMap): void {
  const { name, value, modifyIndex } = autopilotOf(request.get('Config') ?? null);
  rejectIf(request.get('CAS') === true && modifyIndex !== step.tables.settings.get(name)?.modifyIndex);
  step.setSetting(name, value);
}

function replayIntention(step: ReplayStep, request: PackedMap): void {
  const change = intentionCommand(request, step.tables);
  if (typeof change === 'string') step.leaveOut(change);
  else if (change?.type === 'entry-set') writeEntry(step, change);
  else if (change) deleteEntry(step, change);
}

function replayFeatureGates(step: ReplayStep, value: PackedValue): void {
  const command = featureGatesCommand(value, step.tables);
  if (command) step.run(command);
}

function replayMetadata(step: ReplayStep, request: PackedMap): void {
  const metadata = membersOf(request.get('Entry'), 'SystemMetadata.Entry');
  const entry = switchIn(metadata);
  if (entry && !step.tables.entries.get(entry.kind, entry.name)) step.set(entry);
  step.note(notesIn(metadata));
}
