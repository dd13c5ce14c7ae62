import { ownedBuffer } from '@tribune/platform';
import type { Disseminator } from './disseminator';
import { isGone, type MemberRecord } from './member-table';
import type { Alive, Dead, Endpoint, PushedState, Suspect } from './messages';
import { Suspicion, suspicionLimits } from './suspicion';
import type { SwimContext } from './swim-context';

const INCARNATION_LIMIT = 2 ** 32;
const VERSION_FIELDS = 6;

/**
 * Which of two conflicting updates wins (SWIM §4.2):
 *
 *   alive(i) beats suspect(j), dead(j), alive(j)   iff i > j
 *   suspect(i) beats alive(j)                      iff i >= j      (suspect(j): only adds a confirmation)
 *   dead(i) beats alive(j), suspect(j)             iff i >= j
 *
 * Only a member raises its own incarnation, and does so to refute. `dead` said by the member itself means it left.
 *
 * The same rules order the addresses of an agent that returned with another one, as containers do. Two agents with one name
 * are a conflict.
 */
export class MembershipRules {
  private readonly suspicions = new Map<string, Suspicion>();
  private hasLeft = false;

  constructor(
    private readonly context: SwimContext,
    private readonly disseminator: Disseminator,
    /** Others know this agent at another address. */
    private readonly hearOfFormerAddress: (alive: Alive, nowMs: number) => void,
  ) {}

  get suspectCount(): number {
    return this.suspicions.size;
  }

  /** Duration of a suspicion without confirmations, at the present pool size. */
  longestSuspicionMs(): number {
    return suspicionLimits(this.context.config, this.context.table.presentCount).longestMs;
  }

  /** Adds or updates this member: the only `alive` that is never refuted. */
  announceSelf(meta: Uint8Array, nowMs: number, finished?: () => void): Alive {
    const { config, table } = this.context;
    const incarnation = next(table.get(config.name)?.incarnation ?? 0);
    const { name: node, host, port, versions } = config;
    const alive: Alive = { kind: 'alive', incarnation, node, host, port, meta, versions };
    this.accept(alive, nowMs, finished);
    return alive;
  }

  /** Marks this member as left; from now on it refutes nothing. */
  leave(nowMs: number, finished: () => void): void {
    const self = this.context.table.get(this.context.config.name);
    if (!self || this.hasLeft) return finished();
    this.hasLeft = true;
    this.markGone(
      { kind: 'dead', incarnation: self.incarnation, node: self.name, from: self.name },
      self,
      nowMs,
      finished,
    );
  }

  alive(alive: Alive, nowMs: number): void {
    const { config, table, delegate, outbox } = this.context;
    const isSelf = alive.node === config.name;
    if (isSelf && this.hasLeft) return;
    const reason = versionProblem(alive) ?? this.overflow(alive) ?? (isSelf ? undefined : delegate.admit(alive));
    if (reason !== undefined) return outbox.fact({ kind: 'rejected', node: alive.node, reason });
    const known = table.get(alive.node);
    const moved = known !== undefined && hasMoved(known, alive);
    if (moved && !this.mayMove(known, nowMs)) {
      if (delegate.isSameAgent(known.meta, alive.meta)) return this.handleMove(alive, known, nowMs);
      return outbox.fact({ kind: 'conflict', member: known, other: alive });
    }
    if (isSelf && known) return this.handleOwnAlive(alive, known, nowMs);
    if (known && alive.incarnation <= known.incarnation && !moved) return;
    this.accept(alive, nowMs);
  }

  /** The host of a suspect has refused a connection. */
  refused(node: string, incarnation: number): void {
    const share = this.context.config.refusedSuspicionShare;
    const suspicion = this.suspicions.get(node);
    // A later incarnation belongs to a process that has started since.
    if (!suspicion || share === 0 || this.context.table.get(node)?.incarnation !== incarnation) return;
    suspicion.shorten(share);
    this.scheduleExpiry(node, suspicion);
  }

  suspect(suspect: Suspect, nowMs: number): void {
    const { table, config, outbox } = this.context;
    const known = table.get(suspect.node);
    if (!known || suspect.incarnation < known.incarnation) return;
    const suspicion = this.suspicions.get(suspect.node);
    if (suspicion) return this.confirm(suspicion, suspect);
    if (known.state !== 'alive') return;
    if (known.name === config.name) return this.refute(known, suspect.incarnation, 'suspect', suspect.from, nowMs);
    this.disseminator.broadcast(suspect);
    table.replace({ ...known, incarnation: suspect.incarnation, state: 'suspect', changedAtMs: nowMs });
    const isolatedMs = this.context.connectivity.totalIsolatedMs(nowMs);
    const begun = new Suspicion(
      // Only live members can confirm. memberlist also counts members that failed recently, and waits for them.
      suspicionLimits(config, table.presentCount),
      { atMs: nowMs, isolatedMs },
      suspect.from,
    );
    this.suspicions.set(suspect.node, begun);
    this.scheduleExpiry(suspect.node, begun);
    outbox.fact({ kind: 'suspected', node: suspect.node, from: suspect.from });
  }

  dead(dead: Dead, nowMs: number): void {
    const { table, config } = this.context;
    const known = table.get(dead.node);
    if (!known || dead.incarnation < known.incarnation) return;
    this.endSuspicion(dead.node);
    if (isGone(known)) return;
    if (known.name === config.name) return this.refute(known, dead.incarnation, 'dead', dead.from, nowMs);
    this.markGone(dead, known, nowMs);
  }

  /** One member of a state exchange. A remote "dead" only causes a suspicion, so that the member can refute it. */
  merge(row: PushedState, nowMs: number): void {
    const { name: node, incarnation } = row;
    const from = this.context.config.name;
    switch (row.state) {
      case 'alive': {
        const { host, port, meta, versions } = row;
        return this.alive({ kind: 'alive', node, incarnation, host, port, meta, versions }, nowMs);
      }
      case 'left':
        return this.dead({ kind: 'dead', node, incarnation, from: node }, nowMs);
      case 'dead':
      case 'suspect':
        return this.suspect({ kind: 'suspect', node, incarnation, from }, nowMs);
    }
  }

  private overflow({ node }: Alive): string | undefined {
    const { table, config } = this.context;
    const isFull = table.size >= config.membersMax && !table.get(node);
    return isFull ? `the pool already has ${config.membersMax} members` : undefined;
  }

  private handleMove(alive: Alive, known: MemberRecord, nowMs: number): void {
    const isSelf = known.name === this.context.config.name;
    if (isSelf && alive.incarnation >= known.incarnation) return this.hearOfFormerAddress(alive, nowMs);
    if (!isSelf && alive.incarnation > known.incarnation) this.accept(alive, nowMs);
  }

  private mayMove(known: MemberRecord, nowMs: number): boolean {
    const { deadNodeReclaimMs } = this.context.config;
    if (known.state === 'left') return true;
    return known.state === 'dead' && deadNodeReclaimMs > 0 && nowMs - known.changedAtMs > deadNodeReclaimMs;
  }

  /** Tells the others that this member is no longer at the address in `former`. */
  refuteAddress(former: Alive, nowMs: number): void {
    const self = this.context.table.get(former.node);
    if (self && former.incarnation >= self.incarnation)
      this.refute(self, former.incarnation, 'alive', former.node, nowMs);
  }

  // After a restart others still have the previous state of this member: the same incarnation with other contents must be refuted, too.
  private handleOwnAlive(alive: Alive, self: MemberRecord, nowMs: number): void {
    if (alive.incarnation < self.incarnation) return;
    const isSame = sameBytes(alive.meta, self.meta) && sameNumbers(alive.versions, self.versions);
    if (alive.incarnation === self.incarnation && isSame) return;
    this.refute(self, alive.incarnation, 'alive', alive.node, nowMs);
  }

  private accept(alive: Alive, nowMs: number, finished?: () => void): void {
    const { table, random, outbox } = this.context;
    const known = table.get(alive.node);
    this.refuteSuspicion(alive.node);
    const member: MemberRecord = {
      name: alive.node,
      host: alive.host,
      port: alive.port,
      meta: ownedBuffer(alive.meta),
      versions: alive.versions.length >= VERSION_FIELDS ? alive.versions : (known?.versions ?? []),
      incarnation: alive.incarnation,
      state: 'alive',
      changedAtMs: known?.state === 'alive' ? known.changedAtMs : nowMs,
    };
    if (known) table.replace(member);
    else table.add(member, random);
    this.disseminator.broadcast(alive, finished);
    if (!known || isGone(known)) outbox.fact({ kind: 'joined', member });
    else if (!sameBytes(known.meta, member.meta) || hasMoved(known, member)) outbox.fact({ kind: 'updated', member });
  }

  private confirm(suspicion: Suspicion, suspect: Suspect): void {
    if (!suspicion.confirm(suspect.from)) return;
    this.context.outbox.fact({ kind: 'suspicionConfirmed', node: suspect.node, from: suspect.from });
    this.disseminator.broadcast(suspect);
    this.scheduleExpiry(suspect.node, suspicion);
  }

  // Suspicion timers stop while this member is isolated.
  private scheduleExpiry(node: string, suspicion: Suspicion, atMs = suspicion.deadlineMs): void {
    this.context.timers.schedule(`suspicion:${node}`, atMs, (nowMs) => {
      const dueMs = suspicion.dueMs(this.context.connectivity.totalIsolatedMs(nowMs));
      if (nowMs >= dueMs) this.expire(node, suspicion, nowMs);
      else this.scheduleExpiry(node, suspicion, dueMs);
    });
  }

  private expire(node: string, { confirmations }: Suspicion, nowMs: number): void {
    const known = this.context.table.get(node);
    this.suspicions.delete(node);
    if (known?.state !== 'suspect') return;
    this.context.outbox.fact({ kind: 'suspicionExpired', node, confirmations });
    const from = this.context.config.name;
    this.markGone({ kind: 'dead', node, incarnation: known.incarnation, from }, known, nowMs);
  }

  private refuteSuspicion(node: string): void {
    const from = this.suspicions.get(node)?.firstReporter;
    if (from !== undefined) this.context.outbox.fact({ kind: 'suspicionRefuted', node, from });
    this.endSuspicion(node);
  }

  private endSuspicion(node: string): void {
    if (this.suspicions.delete(node)) this.context.timers.cancel(`suspicion:${node}`);
  }

  private markGone(dead: Dead, known: MemberRecord, nowMs: number, finished?: () => void): void {
    const state = dead.node === dead.from ? 'left' : 'dead';
    const member: MemberRecord = { ...known, incarnation: dead.incarnation, state, changedAtMs: nowMs };
    this.context.table.replace(member);
    this.disseminator.broadcast(dead, finished);
    this.context.outbox.fact({ kind: 'departed', member });
  }

  private refute(
    self: MemberRecord,
    accusedIncarnation: number,
    of: 'alive' | 'suspect' | 'dead',
    from: string,
    nowMs: number,
  ): void {
    if (this.hasLeft) return;
    const incarnation = next(Math.max(self.incarnation, accusedIncarnation));
    const { name: node, host, port, meta, versions } = self;
    this.context.table.replace({ ...self, incarnation, state: 'alive', changedAtMs: nowMs });
    this.context.awareness.apply(1);
    this.disseminator.broadcast({ kind: 'alive', incarnation, node, host, port, meta, versions });
    this.context.outbox.fact({ kind: 'refuted', of, from });
  }
}

const hasMoved = (from: Endpoint, to: Endpoint): boolean => from.host !== to.host || from.port !== to.port;

/** Incarnations are 32 bits wide on the wire. */
const next = (incarnation: number): number => (incarnation + 1) % INCARNATION_LIMIT;

function versionProblem({ versions }: Alive): string | undefined {
  if (versions.length < 3) return undefined;
  const [min = 0, max = 0] = versions;
  return min === 0 || max === 0 || min > max ? `protocol versions ${min} to ${max} are not a range` : undefined;
}

function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

function sameNumbers(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((value, i) => value === b[i]);
}
