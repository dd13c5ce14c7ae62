import { type Clock, type Security, sleep, type Timer } from '@tribune/platform';
import { callUnary, openClient, type Ask, type Sent, type StateProto } from '@tribune/protocol';
import { HASH_FORMAT, type StateHashes, type StateReport } from '@tribune/state-store';
import { lastCongestionMs, type Duty, type DutyCollaborators } from './duty';

/** The divergence of a small state is detected within this time, plus hashing it and one commit. */
const INTERVAL_MS = 30_000;
/** Anybody who reaches the port can keep its queue full, but must not switch the audit off with that. */
const POSTPONEMENTS_MAX = 10;

/** Regularly has all servers hash their tables and report the results. */
export class AuditState implements Duty {
  readonly name = 'audit-state';
  private timer: Timer | undefined;
  private postponements = 0;

  constructor(
    private readonly collaborators: Pick<DutyCollaborators, 'clock' | 'logger' | 'propose' | 'congestedAtMs'>,
    private readonly audit: { readonly isDue: boolean },
    private readonly intervalMs = INTERVAL_MS,
  ) {}

  begin(): void {
    this.timer = this.collaborators.clock.setTimer(this.intervalMs, () => {
      if (this.audit.isDue) this.startRound();
      this.begin();
    });
  }

  end(): void {
    this.timer?.cancel();
  }

  /** Agents that wait for their connections need the CPU time more urgently. If a round fails, the next one follows. */
  private startRound(): void {
    const { clock, logger, propose } = this.collaborators;
    const isCongested = clock.monotonicMs() - lastCongestionMs(this.collaborators) < this.intervalMs;
    this.postponements = isCongested && this.postponements < POSTPONEMENTS_MAX ? this.postponements + 1 : 0;
    if (this.postponements === 0) void propose({ type: 'audit' });
    if (this.postponements === 1)
      logger.info('the state audit is postponed while clients queue for their connections', {
        atMostSeconds: (POSTPONEMENTS_MAX * this.intervalMs) / 1_000,
      });
  }
}

/** Interval between requests to a server that is still computing its hashes. */
const RETRY_MS = 250;
/** A server that needs this much more than twice the leader's time is skipped in this round. */
const TIMEOUT_MS = 20_000;
const CALL_TIMEOUT_MS = 2_000;

export interface AuditedServer {
  readonly id: string;
  readonly address: string;
}

/**
 * The leader's part of an audit: requests the hashes of every server and writes them to the log, where all servers
 * compare them. It connects to the servers' own addresses instead of accepting reports, which any process could send.
 */
export class AuditCollector {
  constructor(
    private readonly clock: Clock,
    private readonly security: Security,
    /** The leader needed this time for its own hashes. */
    private readonly elapsedMs: number,
    private readonly report: (report: StateReport) => void,
  ) {}

  /** `servers`: all others. `isCurrent` becomes false when this server no longer leads. */
  async collect(own: StateReport, servers: readonly AuditedServer[], isCurrent: () => boolean): Promise<void> {
    this.report(own);
    await Promise.all(servers.map((server) => this.ask(server, own.index, isCurrent)));
  }

  private async ask({ id, address }: AuditedServer, index: number, isCurrent: () => boolean): Promise<void> {
    const client = openClient('tribune.state.v1.State', { address, security: this.security });
    const ask: Ask<StateProto['State']> = (method, request) => callUnary(client, method, request, CALL_TIMEOUT_MS);
    const deadlineMs = this.clock.monotonicMs() + this.elapsedMs + TIMEOUT_MS;
    try {
      while (isCurrent() && this.clock.monotonicMs() < deadlineMs) {
        const answer = await ask('stateHashes', { index });
        if (answer.ready) return this.report({ server: id, index, format: answer.format, tables: answer.tables });
        await sleep(this.clock, RETRY_MS);
      }
    } catch {
      // It is unreachable; the next round asks again.
    } finally {
      client.close();
    }
  }
}

export const hashesAnswer = (tables: StateHashes['tables'] | undefined): Sent<StateProto['StateHashesResponse']> => ({
  ready: tables !== undefined,
  format: HASH_FORMAT,
  tables: tables ?? {},
});
