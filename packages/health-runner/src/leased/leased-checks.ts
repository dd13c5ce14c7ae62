import { messageOf, type Timer } from '@tribune/platform';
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
import type { Topic } from '@tribune/protocol';
import type { Delta } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition, type StoredName } from '@tribune/tenancy';
import { aliveServers, ownerOf } from './check-owner';
import { ServerChecks, type ServerChecksCollaborators } from './server-checks';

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

/** Runs the checks of instances without an agent. Each check belongs to one of the servers that are alive. */
export class LeasedChecks {
  private readonly checks: ServerChecks;
  private readonly changed = new Set<StoredName>();
  private servers: readonly string[] = [];
  private review: Timer | undefined;
  private fullReview: Timer | undefined;
  private end: (() => void) | undefined;

  constructor(private readonly collaborators: ServerChecksCollaborators) {
    this.checks = new ServerChecks(collaborators);
  }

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
    this.checks.stop();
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
    for (const id of new Set([...known, ...this.checks.keys()])) this.look(id);
    this.planFullReview(FULL_REVIEW_MS);
  }

  /** Starts, changes or stops a check, as the catalog says. */
  private look(checkId: StoredName): void {
    const { tables } = this.collaborators.view;
    const row = tables.checks.get(leasedNodeOf(checkId), checkId);
    const isOwn = row !== undefined && ownerOf(row.checkId, this.servers) === this.collaborators.node();
    const definition = isOwn ? this.definitionOf(row) : undefined;
    this.checks.assign(checkId, row && definition && { row, definition });
  }

  private definitionOf({ checkId, serviceId, definition }: HealthCheck): CheckDefinition | undefined {
    const instance = this.collaborators.view.tables.services.get(leasedNodeOf(serviceId), serviceId);
    const given = instance?.lease && leasedDefinitionFrom(definition, checkId);
    return given && aimedCheck(given, instance);
  }
}
