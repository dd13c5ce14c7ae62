import {
  type Clock,
  type IssuedCertificate,
  type Logger,
  type Random,
  type Startable,
  type Timer,
} from '@tribune/platform';
import { expiryMs } from './certificate-requests';

export interface RenewalCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Resolves with the next certificate when a server has answered. */
  readonly request: (signal: AbortSignal, previous?: IssuedCertificate) => Promise<IssuedCertificate>;
  readonly use: (issued: IssuedCertificate) => void;
  /** Whether a certificate must be replaced before its time. @default never */
  readonly isObsolete?: (issued: IssuedCertificate) => boolean;
}

/** Renewed at a random time between these parts of the lifetime, so that the agents do not all ask at once. */
const EARLIEST = 0.6;
const LATEST = 0.8;
/** Timers stand still while a machine is suspended, so the wall clock is read this often. */
const CHECK_MS = 30_000;
/** A rebuild changes the CA twice, at its start and with its restore. After that, another certificate would not help so soon. */
const REFUSAL_PAUSE_MS = 60_000;

/** Gets a certificate from the servers when the agent starts, and a new one long before it expires, or when it is refused. */
export class CertificateRenewal implements Startable {
  private timer: Timer | undefined;
  private stopping = new AbortController();
  private isRenewing = false;
  /** The times of the last two refusals that were followed by a request. */
  private refusalsMs: readonly [number, number] = [-Infinity, -Infinity];

  /** `issued`: a certificate that the agent has already. */
  constructor(
    private issued: IssuedCertificate | undefined,
    private readonly collaborators: RenewalCollaborators,
  ) {}

  /** Resolves when there is a certificate: nothing else can start without it. */
  async start(): Promise<void> {
    this.stopping = new AbortController();
    if (this.issued) this.use(this.issued);
    else await this.renew();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    this.timer?.cancel();
  }

  /** A server has refused the certificate. */
  wasRefused(): void {
    const nowMs = this.collaborators.clock.monotonicMs();
    if (this.isRenewing || this.stopping.signal.aborted || nowMs - this.refusalsMs[0] < REFUSAL_PAUSE_MS) return;
    this.refusalsMs = [this.refusalsMs[1], nowMs];
    this.renewInBackground();
  }

  renewIfObsolete(): void {
    if (this.issued && !this.isRenewing && this.collaborators.isObsolete?.(this.issued)) this.renewInBackground();
  }

  private renewInBackground(): void {
    this.timer?.cancel();
    // It rejects only at the end of the agent.
    this.renew().catch(() => undefined);
  }

  private async renew(): Promise<void> {
    const { signal } = this.stopping;
    this.isRenewing = true;
    const issued = await this.collaborators.request(signal, this.issued).finally(() => (this.isRenewing = false));
    if (!signal.aborted) this.use(issued);
  }

  private use(issued: IssuedCertificate): void {
    const { clock, random, logger, use } = this.collaborators;
    this.issued = issued;
    use(issued);
    const expiresMs = expiryMs(issued);
    logger.info('certificate issued by the servers', { expires: new Date(expiresMs).toISOString() });
    const part = EARLIEST + (LATEST - EARLIEST) * random.next();
    const nowMs = clock.wallMs();
    this.renewAt(nowMs + (expiresMs - nowMs) * part, issued);
  }

  private renewAt(dueMs: number, issued: IssuedCertificate): void {
    const { clock, isObsolete } = this.collaborators;
    this.timer = clock.setTimer(Math.min(Math.max(dueMs - clock.wallMs(), 0), CHECK_MS), () => {
      if (clock.wallMs() >= dueMs || isObsolete?.(issued)) this.renewInBackground();
      else this.renewAt(dueMs, issued);
    });
  }
}
