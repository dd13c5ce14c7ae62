import { Inject, Injectable } from '@nestjs/common';
import { personOf, toWrite } from '@tribune/acl';
import { KEY_PROPOSAL, STAGED_KEY, WITHDRAWN_PROPOSAL, type KeyChange } from '@tribune/model';
import { quoteGo } from '@tribune/http-api';
import type { Caller } from '@tribune/pipeline';
import type { Clock } from '@tribune/platform';
import { badRequest, HttpError, notFound } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import { Fence, StateError, Writes, type Requester } from '@tribune/replica';
import { failingInstances, type EntryRow, type KvOperation, type ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { unmetCondition } from '../../../../core/calls/refusals';
import { CLOCK } from '../../../../wiring/tokens';
import { closingMessage, type Outcome } from '../../journal/key-step';
import { CHANGE_KINDS, idOf, keyState, type KeyState, type StoredChange } from './key-state';

/** What a client proposes. */
export interface Proposed {
  /** Undefined: the key is deleted. */
  readonly value: Uint8Array | undefined;
  readonly flags: bigint;
  /** Only if the key still has this index. */
  readonly cas?: number | undefined;
  readonly first: readonly string[];
  readonly forMs: number;
  readonly service: StoredName;
}

type State = 'waiting' | 'staged' | 'done';
type Known = KeyState & { readonly tables: ReadTables };

const conflict = (message: string): HttpError => new HttpError(409, message);

/**
 * Changes of keys that a second token approves, or that some clients get first. The leader decides whether each step is allowed. Every
 * other write of a key ends its change, so what is left of an interrupted step does no harm.
 */
@Injectable()
export class KeyChanges {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
    @Inject(CLOCK) private readonly clock: Pick<Clock, 'wallMs'>,
  ) {}

  async propose(key: StoredName, proposed: Proposed, caller: Caller): Promise<State> {
    await caller.require(toWrite.key(key));
    const known = await this.look(key, proposed.service);
    const { entry, needsApproval, proposal, staged } = known;
    const Base = entry?.modifyIndex ?? 0;
    if (proposed.cas !== undefined && proposed.cas !== Base)
      throw unmetCondition(`${quoteGo(key)} has changed meanwhile`);
    const isFirst = proposed.first.length > 0;
    if (!needsApproval && !isFirst) throw badRequest(`No rule asks for an approval of ${quoteGo(key)}: write it`);
    if (isFirst && (!entry || !proposed.value))
      throw badRequest('Only a new value of an existing key can have a canary rollout');
    const other = [proposal, staged].find((one) => one?.state === 'waiting' || one?.state === 'staged');
    if (other) throw conflict(`Another change of ${quoteGo(key)} is ${other.state}: end it first`);
    const { accessor } = await caller.grant();
    const change: KeyChange = {
      ...(proposed.value && { Value: Buffer.from(proposed.value).toString('base64') }),
      Flags: String(proposed.flags),
      Base,
      Author: accessor,
      Person: personOf(known.tables, accessor),
      Reason: caller.origin.message,
      AtMs: this.clock.wallMs(),
      ...(isFirst && { First: proposed.first, ForMs: proposed.forMs }),
      ...(isFirst && proposed.service !== '' && { Service: proposed.service }),
    };
    if (!needsApproval) return this.stage(key, change, known, caller);
    await this.store(KEY_PROPOSAL, key, change, proposal?.row, caller);
    return 'waiting';
  }

  /** Without an `id`, the approver could mean a proposal that was withdrawn since. Then nothing is approved. */
  async approve(key: StoredName, id: string, caller: Caller): Promise<State> {
    await caller.require(toWrite.key(key));
    const { proposal, withdrawal } = await this.look(key);
    const found = current(key, id, proposal, 'Nothing waits for an approval');
    if (id === '' && withdrawal?.value === String(found.change.Base))
      throw conflict(
        `An earlier proposal for ${quoteGo(key)} was withdrawn: review the current one and approve it by its ID`,
      );
    const { accessor: ApprovedBy } = await caller.grant();
    const { change } = found;
    const isFirst = change.First !== undefined;
    if (isFirst) await this.stage(key, { ...change, ApprovedBy }, await this.look(key, change.Service), caller);
    else await this.write(key, change, caller);
    await this.closeApproved({ proposal, withdrawal }, caller);
    return isFirst ? 'staged' : 'done';
  }

  /** Ends a proposal that has been carried out. */
  async closeApproved(
    { proposal, withdrawal }: Pick<KeyState, 'proposal' | 'withdrawal'>,
    caller: Caller,
  ): Promise<void> {
    if (proposal) await this.close(proposal.row, 'approved', caller);
    if (withdrawal) await this.close(withdrawal, 'approved', caller);
  }

  async release(key: StoredName, id: string, caller: Caller): Promise<State> {
    await caller.require(toWrite.key(key));
    const found = current(key, id, (await this.look(key)).staged, 'No clients have another value');
    if (found.change.Ended !== undefined) throw conflict(`The value has gone back: ${found.change.Ended}`);
    await this.write(key, found.change, caller);
    await this.close(found.row, 'released', caller);
    return 'done';
  }

  /** False if there is nothing to end. With an `id`, only that change ends. */
  async withdraw(key: StoredName, id: string, caller: Caller): Promise<boolean> {
    await caller.require(toWrite.key(key));
    const { proposal, staged } = await this.look(key);
    const all = [proposal, staged].filter((one) => one !== undefined);
    const found = all.filter(({ row }) => id === '' || id === idOf(row));
    if (found.length === 0 && all.length > 0) throw replaced(key, id);
    for (const { row, change, state } of found) {
      if (state === 'waiting') await this.noteWithdrawal(key, change, caller);
      if (!(await this.close(row, 'withdrawn', caller)) && id !== '') throw replaced(key, id);
    }
    return found.length > 0;
  }

  private async look(key: StoredName, service: StoredName = NO_NAME): Promise<Known> {
    const topics: Topic[] = [
      { kind: 'kvPrefix', prefix: key },
      ...[...CHANGE_KINDS, WITHDRAWN_PROPOSAL].map((of) => ({ kind: 'entries', of }) as const),
      ...(service === '' ? [] : [{ kind: 'service', service } as const]),
    ];
    return (await this.fence.read(topics, false, (tables) => ({ ...keyState(tables, key), tables }))).value;
  }

  private async stage(key: StoredName, change: KeyChange, { staged, tables }: Known, caller: Caller): Promise<State> {
    const { ForMs = 0, Service } = change;
    const Failing = Service === undefined ? undefined : failingInstances(tables, Service);
    const begun = { ...change, UntilMs: this.clock.wallMs() + ForMs, Failing };
    await this.store(STAGED_KEY, key, begun, staged?.row, caller);
    return 'staged';
  }

  private async store(
    kind: string,
    name: StoredName,
    change: KeyChange,
    before: EntryRow | undefined,
    caller: Caller,
  ): Promise<void> {
    const command = {
      type: 'entry-set',
      kind,
      name,
      value: JSON.stringify(change),
      cas: before?.modifyIndex ?? 0,
    } as const;
    if (!(await this.writes.ask(command, caller)))
      throw conflict(`Somebody else has proposed a change of ${quoteGo(name)}`);
  }

  /** During an upgrade the servers refuse the note, and the proposal is withdrawn without it. */
  private async noteWithdrawal(name: StoredName, { Base }: KeyChange, caller: Caller): Promise<void> {
    try {
      await this.writes.ask({ type: 'entry-set', kind: WITHDRAWN_PROPOSAL, name, value: String(Base) }, caller);
    } catch (error) {
      if (!(error instanceof StateError && error.code === 'REFUSED')) throw error;
    }
  }

  /** False if another change has replaced this one. */
  private close({ kind, name, modifyIndex: cas }: EntryRow, outcome: Outcome, caller: Caller): Promise<boolean> {
    const by = withMessage(caller, closingMessage(outcome, caller.origin.message));
    return this.writes.ask({ type: 'entry-delete', kind, name, cas }, by);
  }

  /** For everybody. */
  private async write(key: StoredName, change: KeyChange, caller: Caller): Promise<void> {
    const { Value, Flags, Base: index, Reason } = change;
    const operation: KvOperation =
      Value === undefined
        ? { verb: 'delete-cas', key, index }
        : { verb: 'cas', key, value: Buffer.from(Value, 'base64'), flags: BigInt(Flags), index };
    const by = withMessage(caller, caller.origin.message || Reason);
    if (!(await this.writes.ask({ type: 'kv', operation }, by))) throw outdated(key);
  }
}

const withMessage = ({ token, origin }: Caller, message: string): Requester => ({
  token,
  origin: { ...origin, message },
});

const outdated = (key: string): HttpError =>
  conflict(`${quoteGo(key)} has changed since the change was proposed: propose it again`);

const replaced = (key: string, id: string): HttpError =>
  conflict(`The change of ${quoteGo(key)} is no longer the one with the ID ${quoteGo(id)}: review the current one`);

function current(key: string, id: string, found: StoredChange | undefined, missing: string): StoredChange {
  if (!found) throw notFound(`${missing}: ${quoteGo(key)}`);
  if (found.state === 'outdated') throw outdated(key);
  if (id !== '' && id !== idOf(found.row)) throw replaced(key, id);
  return found;
}
