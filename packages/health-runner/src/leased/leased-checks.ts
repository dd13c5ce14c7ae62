import { isDeepStrictEqual } from 'node:util';
import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import {
  aimedCheck,
  CONSUL_SERVICE_NAME,
  isLeasedNode,
  LEASED_NODE,
  leasedDefinitionFrom,
  leasedNodeOf,
  PARTITION,
  SERF_HEALTH_CHECK_ID,
  type CheckDefinition,
  type HealthCheck,
} from '@tribune/model';
import { ownChange, type StateApi, type Topic } from '@tribune/protocol';
import { encodeCommand, type Delta, type View } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition, type StoredName } from '@tribune/tenancy';
import type { CheckRunners } from '../checks/check-runners';
import { initialState, isStarting, observe, type CheckState, type Observation } from '../core/check-state';
import { aliveServers, ownerOf } from './check-owner';

const TOPICS: readonly Topic[] = [
  { kind: 'service', service: CONSUL_SERVICE_NAME },
  { kind: 'entries', of: PARTITION },
];
/** Changes are looked at together: an instance is registered with its checks. */
const REVIEW_MS = 50;
/** All checks are looked at again after the servers have changed, and from time to time. */
const SERVERS_MS = 1_000;
const FULL_REVIEW_MS = 60_000;
const RETRY_MS = 5_000;
/** Results that are being written. The others are written with the next run of their check. */
const WRITES_MAX = 64;

export interface LeasedChecksCollaborators {
  readonly node: () => string;
  readonly runners: CheckRunners;
  readonly state: StateApi;
  readonly view: View;
  /** With which servers write what no client has asked for. */
  readonly token: () => string;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Running {
  readonly definition: CheckDefinition;
  state: CheckState;
  isWriting: boolean;
}

/** Runs the checks of instances without an agent. Each check belongs to one of the servers that are alive. */
export class LeasedChecks {
  private readonly running = new Map<StoredName, Running>();
  private readonly changed = new Set<StoredName>();
  private servers: readonly string[] = [];
  private review: Timer | undefined;
  private fullReview: Timer | undefined;
  private writes = 0;
  private end: (() => void) | undefined;

  constructor(private readonly collaborators: LeasedChecksCollaborators) {}

  start(): void {
    let end!: () => void;
    const ended = new Promise<void>((resolve) => (end = resolve));
    this.end = end;
    void this.follow(ended);
  }

  stop(): void {
    this.end?.();
    this.end = undefined;
    this.review?.cancel();
    this.fullReview?.cancel();
    this.collaborators.runners.stopAll();
    this.running.clear();
  }

  private async follow(ended: Promise<void>): Promise<void> {
    const { view, clock, logger } = this.collaborators;
    const { end } = this;
    if (!end) return;
    try {
      await view.withTopics(TOPICS, async () => {
        while (this.end === end) await this.followNodes(ended);
      });
    } catch (thrown) {
      logger.debug('the checks of leased instances cannot be read', { error: messageOf(thrown) });
      if (this.end) this.fullReview = clock.setTimer(RETRY_MS, () => void this.follow(ended));
    }
  }

  /** Follows the node of leased instances in each partition, until the partitions change. */
  private async followNodes(ended: Promise<void>): Promise<void> {
    const { view } = this.collaborators;
    let release = (): void => undefined;
    const changed = new Promise<void>((resolve) => (release = view.park([`entries/${PARTITION}`], resolve)));
    const topics = this.leasedNodes().map((node): Topic => ({ kind: 'node', node }));
    try {
      await view.withTopics(topics, async () => {
        if (!this.end) return;
        const unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['services', 'checks']);
        this.reviewAll();
        await Promise.race([ended, changed]);
        unfollow();
      });
    } finally {
      release();
    }
  }

  private leasedNodes(): readonly StoredName[] {
    const partitions = this.collaborators.view.tables.entries.ofKind(PARTITION);
    return [
      ...new Set([
        inPartition(DEFAULT_NAME, LEASED_NODE),
        ...partitions.map(({ name }) => inPartition(name, LEASED_NODE)),
      ]),
    ];
  }

  private observe(deltas: readonly Delta[]): void {
    for (const { table, row } of deltas) {
      if (table === 'checks' && isLeasedNode(row.node)) this.note(row.checkId);
      else if (table === 'services' && isLeasedNode(row.node)) this.noteInstance(row.id);
      else if (table === 'checks' && row.checkId === SERF_HEALTH_CHECK_ID) this.planFullReview(SERVERS_MS);
    }
  }

  private noteInstance(id: StoredName): void {
    for (const { checkId } of this.collaborators.view.tables.checks.ofInstance(leasedNodeOf(id), id))
      this.note(checkId);
  }

  private note(checkId: StoredName): void {
    this.changed.add(checkId);
    this.review ??= this.collaborators.clock.setTimer(REVIEW_MS, () => {
      this.review = undefined;
      for (const id of this.changed) this.look(id);
      this.changed.clear();
    });
  }

  private planFullReview(ms: number): void {
    this.fullReview?.cancel();
    this.fullReview = this.collaborators.clock.setTimer(ms, () => this.reviewAll());
  }

  private reviewAll(): void {
    const { tables } = this.collaborators.view;
    this.servers = aliveServers(tables);
    const known = this.leasedNodes()
      .flatMap((node) => tables.checks.onNode(node))
      .map(({ checkId }) => checkId);
    for (const id of new Set([...known, ...this.running.keys()])) this.look(id);
    this.planFullReview(FULL_REVIEW_MS);
  }

  /** Starts, changes or stops a check, as the catalog says. */
  private look(checkId: StoredName): void {
    const { tables } = this.collaborators.view;
    const { runners, clock, node } = this.collaborators;
    const row = tables.checks.get(leasedNodeOf(checkId), checkId);
    const isOwn = row !== undefined && ownerOf(row.checkId, this.servers) === node();
    const definition = isOwn ? this.definitionOf(row) : undefined;
    const running = this.running.get(checkId);
    if (isDeepStrictEqual(running?.definition, definition)) return;
    if (!definition) {
      runners.stop(checkId);
      this.running.delete(checkId);
      return;
    }
    const state = initialState(row!, definition, clock.monotonicMs());
    this.running.set(checkId, { definition, state, isWriting: false });
    runners.start(definition);
  }

  private definitionOf({ checkId, serviceId, definition }: HealthCheck): CheckDefinition | undefined {
    const instance = this.collaborators.view.tables.services.get(leasedNodeOf(serviceId), serviceId);
    const given = instance?.lease && leasedDefinitionFrom(definition, checkId);
    return given && aimedCheck(given, instance);
  }

  /** The result of a run. */
  readonly report = (checkId: StoredName, seen: Observation): void => {
    const running = this.running.get(checkId);
    const row = this.collaborators.view.tables.checks.get(leasedNodeOf(checkId), checkId);
    if (!running || !row) return;
    running.state = observe(running.state, running.definition, seen, this.collaborators.clock.monotonicMs());
    const { status, output } = running.state;
    // Changes of output alone are not worth an entry in the log, except for the first and the end of the start period.
    const isNew =
      status !== row.status || (row.output === '' && output !== '') || isStarting(output) !== isStarting(row.output);
    if (isNew && !running.isWriting && this.writes < WRITES_MAX) void this.write(running, { ...row, status, output });
  };

  private async write(
    running: Running,
    { createIndex: _created, modifyIndex: index, ...check }: HealthCheck,
  ): Promise<void> {
    const { state, token, node, logger } = this.collaborators;
    // If somebody has changed the check meanwhile, the next result is written.
    const operation = { kind: 'check', verb: 'cas', check, index } as const;
    const origin = ownChange(node(), 'check by a server');
    this.writes++;
    running.isWriting = true;
    try {
      await state.propose(encodeCommand({ type: 'txn', operations: [operation] }), token(), origin);
    } catch (thrown) {
      logger.debug('the result of a check was not written', { check: check.checkId, error: messageOf(thrown) });
    } finally {
      this.writes--;
      running.isWriting = false;
    }
  }
}
