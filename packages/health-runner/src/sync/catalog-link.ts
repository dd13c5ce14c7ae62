import { declareSize, sleep, type Clock } from '@tribune/platform';
import { isQuotaRefusal, isTenantRefusal, overrideKind } from '@tribune/model';
import {
  ownChange,
  type AgentOutcome,
  type LocalNode,
  type Origin,
  type StateApi,
  type Topic,
} from '@tribune/protocol';
import { decodeOutcome, encodeCommand, type Command, type View } from '@tribune/state-store';
import { isQualified, localName, type StoredName, type Tenancy } from '@tribune/tenancy';
import { DONE, failed } from '../local/outcomes';
import type { ChangeOrigins } from './change-origins';
import type { CatalogWrite } from './plan';
import type { RemovedRows } from './removed-rows';
import { NO_TOKENS, type SyncLog } from './sync-log';
import type { SyncTokens } from './sync-tokens';
import { changedHealth, hiddenWorseChecks, worseChecks } from './worse-checks';

export interface CatalogLinkCollaborators {
  readonly node: () => LocalNode;
  readonly origins: ChangeOrigins;
  readonly state: StateApi;
  readonly view: View;
  readonly clock: Clock;
  readonly log: SyncLog;
  readonly tokens: SyncTokens;
  readonly removed: Pick<RemovedRows, 'registrantOf'>;
  readonly tenancy: Tenancy;
  readonly isViewPartial?: () => boolean;
  /** Is called for a write that has to be tried again later, and that must not delay the others. */
  readonly postponed: () => void;
}

/** Commands in progress: enough to fill a group commit, and few enough not to fill the leader's queue. */
const COMMANDS_AT_ONCE = declareSize({ name: 'health-runner.commandsAtOnce', default: 64, min: 2 });
/** Maximum time to wait until the feed has reached the required revision. */
const FEED_WAIT_MS = 5_000;
/** The tokens of a rebuilt cluster are created one by one, so refused writes are retried sooner for this long. */
const SETTLING_MS = 300_000;
/** A token without `node:write` gets this error for a row that is not there. */
const ALREADY_GONE = /^Unknown (service|check) ID /;

const NO_TENANTS = 'namespaces and admin partitions are not enabled in this cluster';

/** The agent's connection to the catalog: sends commands, and reads rows that include them. */
export class CatalogLink {
  /** The minimum revision for a comparison: this agent's newest write, or the newest read fence. */
  private requiredRevision = 0;
  private settlesAtMs = -Infinity;
  private isClosed = false;
  /** These reject the calls in progress. */
  private readonly waiting = new Set<(reason: Error) => void>();

  constructor(private readonly collaborators: CatalogLinkCollaborators) {}

  /**
   * Ends all waiting for servers, so that a stop does not take as long as a timeout. Commands that were sent may still
   * be applied.
   */
  close(): void {
    this.isClosed = true;
    for (const reject of this.waiting) reject(new Error('the agent stops'));
  }

  /** The catalog may be that of another cluster, in which the revisions so far mean nothing. */
  beginAnew(): void {
    this.requiredRevision = 0;
    this.settlesAtMs = this.collaborators.clock.monotonicMs() + SETTLING_MS;
  }

  get tables(): View['tables'] {
    return this.collaborators.view.tables;
  }

  /** Requires that everything acknowledged before this call is read; without a leader the local rows are used. */
  async requireRevision(): Promise<void> {
    const fence = await Promise.resolve(this.collaborators.state.readFence()).catch(() => undefined);
    if (fence?.kind === 'confirmed') this.requiredRevision = Math.max(this.requiredRevision, fence.revision);
  }

  /** Runs `work` while the rows of the node can be read. */
  withNode<T>(node: StoredName, work: () => Promise<T>): Promise<T> {
    const { view } = this.collaborators;
    const topics: readonly Topic[] = [
      { kind: 'node', node },
      { kind: 'entries', of: overrideKind(node) },
    ];
    return this.unlessClosed(
      view.withTopics(topics, async () => {
        await this.catchUp();
        return work();
      }),
    );
  }

  /** A comparison with rows older than the last write would repeat it. */
  private async catchUp(): Promise<void> {
    const { view, clock } = this.collaborators;
    // After a start, rows of the last run may still be missing, and so may the leader's own record of this node.
    if (this.requiredRevision === 0) await this.requireRevision();
    if (view.revision >= this.requiredRevision) return;
    const arrival = view.atLeast(this.requiredRevision);
    const timedOut = new AbortController();
    await this.unlessClosed(Promise.race([arrival, sleep(clock, FEED_WAIT_MS, timedOut.signal)])).finally(() =>
      timedOut.abort(),
    );
  }

  /** Sends until one fails; the first failure is the outcome. What the servers refuse because of its token does not count as one. */
  async send(writes: readonly CatalogWrite[]): Promise<AgentOutcome> {
    for (const batch of COMMANDS_AT_ONCE.batches(writes)) {
      const outcomes = await this.unlessClosed(Promise.all(batch.map((write) => this.propose(write))));
      const failure = outcomes.find((outcome) => !outcome.ok);
      if (failure) return failure;
    }
    return DONE;
  }

  /** What the agent's token may not deregister, the token that has registered it may. */
  private afterDenial({ command, token }: CatalogWrite, reason: string): Promise<AgentOutcome> {
    const { removed, tokens, log, clock, postponed } = this.collaborators;
    const registrant = removed.registrantOf(command);
    if (registrant && tokens.of(registrant) !== token) return this.propose({ command, token: tokens.of(registrant) });
    log.refused(command, reason);
    if (reason.startsWith(NO_TOKENS) || clock.monotonicMs() < this.settlesAtMs) postponed();
    return this.writeWorse(command, token);
  }

  /** After a refusal. The token of a service can be gone before the service is. */
  private async writeWorse(refused: Command, token: string): Promise<AgentOutcome> {
    const { state, node, tokens, log, isViewPartial } = this.collaborators;
    if (token === tokens.agent) return DONE;
    const hidden = isViewPartial?.() ? hiddenWorseChecks(refused, this.tables) : undefined;
    const command = worseChecks(refused, this.tables) ?? hidden;
    if (!command) return DONE;
    const result = await state.propose(encodeCommand(command), tokens.agent, ownChange(localName(node().node)));
    // A hidden service, or its namespace, may not exist. That must not fail the sync of the others.
    if (result.kind === 'refused' && (result.denied || command === hidden)) return DONE;
    if (result.kind !== 'applied') return failed('No cluster leader');
    this.requiredRevision = Math.max(this.requiredRevision, result.revision);
    if (decodeOutcome(result.outcome).kind !== 'error') log.worsened(command);
    return DONE;
  }

  /** A change of a service that exceeds the quota must not hold back the health of its registered version. */
  private async writeHealth(refused: Command, token: string, origin: Origin): Promise<void> {
    const command = changedHealth(refused, this.tables);
    const result = command && (await this.collaborators.state.propose(encodeCommand(command), token, origin));
    if (result?.kind === 'applied') this.requiredRevision = Math.max(this.requiredRevision, result.revision);
  }

  /** A missing namespace or an exhausted quota is the problem of one team. */
  private postpone(command: Command, reason: string): AgentOutcome {
    this.collaborators.log.postponed(command, reason);
    this.collaborators.postponed();
    return DONE;
  }

  /** A race with one promise for the closing would keep every result in memory until the agent stops. */
  private unlessClosed<T>(work: T | Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      void Promise.resolve(work)
        .then(resolve, reject)
        .finally(() => this.waiting.delete(reject));
      if (this.isClosed) this.close();
    });
  }

  private async propose({ command, token }: CatalogWrite): Promise<AgentOutcome> {
    const { state, node, origins, tenancy } = this.collaborators;
    const isOfTenant = isAboutTenant(command);
    // Servers without tenants would store the names as they are.
    if (isOfTenant && !tenancy.hasTenants) return this.postpone(command, NO_TENANTS);
    const origin = origins.of(command) ?? ownChange(localName(node().node));
    const result = await state.propose(encodeCommand(command), token, origin);
    switch (result.kind) {
      case 'applied': {
        this.requiredRevision = Math.max(this.requiredRevision, result.revision);
        const outcome = decodeOutcome(result.outcome);
        if (outcome.kind === 'error' && command.type === 'deregister' && ALREADY_GONE.test(outcome.message))
          return DONE;
        if (outcome.kind === 'error')
          return isOfTenant ? this.postpone(command, outcome.message) : failed(outcome.message);
        this.collaborators.log.synced(command);
        return DONE;
      }
      case 'noLeader':
        return failed('No cluster leader');
      case 'refused':
        if (isQuotaRefusal(result.reason)) await this.writeHealth(command, token, origin);
        if (!result.denied)
          return isOfTenant || isTenantRefusal(result.reason)
            ? this.postpone(command, result.reason)
            : failed(result.reason);
        return this.afterDenial({ command, token }, result.reason);
      case 'unknown':
        return failed(result.reason);
    }
  }
}

/** Whether a command names anything outside of the default tenant. */
function isAboutTenant(command: Command): boolean {
  if (command.type === 'deregister')
    return [command.node, command.serviceId ?? '', command.checkId ?? ''].some(isQualified);
  if (command.type !== 'register') return false;
  const { node, service, checks } = command;
  return [node.node, service?.id ?? '', ...checks.map(({ checkId }) => checkId)].some(isQualified);
}
