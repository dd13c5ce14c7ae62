import { newPrivateKey, publicKeyOf, sleep, type Clock, type Random } from '@tribune/platform';
import { CERTIFICATE_ROOT, type CertificateRoot } from '@tribune/model';
import { ApiError, type AuthorityApi } from '@tribune/protocol';
import { entries, type View } from '@tribune/state-store';
import { leafOf, type Leaf, type LeafOwner } from './leaf';
import { renewalMs, spreadMs } from './renewal-time';

export interface LeafCollaborators {
  readonly authority: Pick<AuthorityApi, 'signLeaf'>;
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
}

export interface LeafQuestion {
  /** Of who asks: renewals need a token, too. */
  readonly token: string;
  /** Waits for a certificate with a higher index. */
  readonly index: number;
  /** Ends the wait; then the last certificate is returned. */
  readonly signal: AbortSignal;
}

/** A view gets the root of a new certificate within this time. */
const ROOTS_DELAY_MS = 10_000;
/** While a certificate is not yet valid, the agent asks for an earlier one after this pause, which doubles each time. */
const PREMATURE_MS = 10_000;
/** A read waits only this long for that request, because the certificate is good if this agent's clock is the wrong one. */
const PATIENCE_MS = 1_000;
const ROOTLESS_PAUSE_MS = 1_000;

/** The certificate of one owner. It is renewed while somebody waits for the next one. */
export class RenewedLeaf {
  private leaf: Leaf | undefined;
  private issuedMs = 0;
  private renewAtMs = 0;
  /** Its root is no longer the active one. */
  private isReplaced = false;
  private hasSeenRoot = false;
  /** While its root is missing, this is when that no longer counts as a delay of the view. */
  private rootDueMs = Infinity;
  /** This is when the certificate arrived or an earlier one was last requested, on the monotonic clock. */
  private askedMs = 0;
  private prematureMs = PREMATURE_MS;
  private rootlessPauseMs = ROOTLESS_PAUSE_MS;
  private issuing: { readonly token: string; readonly done: Promise<void> } | undefined;
  private readonly waiting = new Set<() => void>();

  constructor(
    private readonly owner: LeafOwner,
    private readonly collaborators: LeafCollaborators,
    private readonly renewals: { succeeded: number; failed: number },
  ) {}

  get isWaitedFor(): boolean {
    return this.waiting.size > 0;
  }

  /** Undefined once it has expired. */
  get valid(): Leaf | undefined {
    const { leaf } = this;
    return leaf && Date.parse(leaf.validBefore) > this.collaborators.clock.wallMs() ? leaf : undefined;
  }

  /** One that can be used now. */
  async current(token: string): Promise<Leaf> {
    if (this.leaf) this.noticeRoot();
    if (!this.leaf || this.isReplaced || this.leftMs <= 0) await this.renewOr(token, () => undefined);
    else if (this.needsEarlier) await this.briefly(this.askForEarlier(token));
    return this.leaf!;
  }

  async next({ token, index, signal }: LeafQuestion): Promise<Leaf> {
    if (!this.leaf) return this.current(token);
    while (this.leaf.index <= index && !signal.aborted) {
      const watch = this.noticeRoot();
      if (this.needsEarlier) void this.askForEarlier(token);
      if (this.leftMs > 0) await this.change(watch, signal);
      else await this.renewOr(token, () => this.postpone());
    }
    return this.leaf;
  }

  private get leftMs(): number {
    return Math.min(this.renewAtMs, this.rootDueMs) - this.collaborators.clock.wallMs();
  }

  /** Nobody accepts a certificate yet that was signed while a clock was fast. */
  private get needsEarlier(): boolean {
    return this.pauseMs >= this.prematureMs && Date.parse(this.leaf!.validAfter) > this.collaborators.clock.wallMs();
  }

  private get pauseMs(): number {
    return this.collaborators.clock.monotonicMs() - this.askedMs;
  }

  /** After a new root, the renewal comes earlier. Returns what to watch. */
  private noticeRoot(): readonly string[] {
    const { view, clock, random } = this.collaborators;
    const { value, watch } = entries(view.tables, CERTIFICATE_ROOT);
    const row = value.find(({ name }) => name === this.leaf!.rootId);
    if (!row && value.length > 0) this.noticeMissingRoot();
    if (!row) return watch;
    [this.hasSeenRoot, this.rootDueMs] = [true, Infinity];
    if (!this.isReplaced && !(JSON.parse(row.value) as CertificateRoot).isActive) {
      this.isReplaced = true;
      this.renewAtMs = Math.min(this.renewAtMs, clock.wallMs() + spreadMs(random));
    }
    return watch;
  }

  /** If a forced rotation or a restore has removed the root, nobody accepts the certificate. One that was never seen can also be newer than the view. */
  private noticeMissingRoot(): void {
    if (this.rootDueMs !== Infinity) return;
    this.rootDueMs = this.issuedMs + (this.hasSeenRoot ? 0 : ROOTS_DELAY_MS);
  }

  /** Without its root, the certificate is useless, so the first pauses are short. */
  private postpone(): void {
    const { clock, random } = this.collaborators;
    const longestMs = this.rootDueMs === Infinity ? Infinity : (this.rootlessPauseMs *= 2);
    this.renewAtMs = clock.wallMs() + spreadMs(random, longestMs);
    if (this.rootDueMs !== Infinity) this.rootDueMs = this.renewAtMs;
  }

  /** While the last certificate is valid, the servers may be busy or away. */
  private async renewOr(token: string, keep: () => void): Promise<void> {
    const attempt = (this.issuing ??= { token, done: this.issue(token).finally(() => (this.issuing = undefined)) });
    try {
      await attempt.done;
    } catch (thrown) {
      const isLater = thrown instanceof ApiError && RETRYABLE.has(thrown.code);
      // The refusal of another caller's token says nothing about this one.
      if (!isLater && attempt.token !== token) return this.renewOr(token, keep);
      if (!isLater || !this.valid) throw thrown;
      keep();
    }
  }

  /** While the clocks still differ, a new certificate would become valid even later, so the present one stays. */
  private async askForEarlier(token: string): Promise<void> {
    const present = this.leaf!;
    this.askedMs = this.collaborators.clock.monotonicMs();
    this.prematureMs *= 2;
    const other = await this.sign(token).catch(() => present);
    if (this.leaf === present && Date.parse(other.validAfter) < Date.parse(present.validAfter)) this.use(other);
  }

  private briefly(request: Promise<void>): Promise<void> {
    return sleep(this.collaborators.clock, PATIENCE_MS, undefined, (wake) => {
      void request.then(wake);
      return () => undefined;
    });
  }

  private async issue(token: string): Promise<void> {
    this.use(await this.sign(token));
  }

  private async sign(token: string): Promise<Leaf> {
    const privateKey = newPrivateKey();
    const { service, dnsNames = [] } = this.owner;
    const request = { service, dnsNames, publicKey: publicKeyOf(privateKey) };
    const issued = await this.collaborators.authority.signLeaf(request, token).catch((error: unknown) => {
      this.renewals.failed++;
      throw error;
    });
    this.renewals.succeeded++;
    return leafOf(this.owner, issued, privateKey);
  }

  private use(leaf: Leaf): void {
    const { clock, random } = this.collaborators;
    // Two certificates can be of the same revision, and another server can be behind.
    this.leaf = { ...leaf, index: Math.max(leaf.index, (this.leaf?.index ?? 0) + 1) };
    this.issuedMs = clock.wallMs();
    this.renewAtMs = renewalMs(this.leaf, random, this.issuedMs);
    [this.askedMs, this.prematureMs, this.rootlessPauseMs] = [clock.monotonicMs(), PREMATURE_MS, ROOTLESS_PAUSE_MS];
    [this.isReplaced, this.hasSeenRoot, this.rootDueMs] = [false, false, Infinity];
    for (const wake of [...this.waiting]) wake();
  }

  /** Resolves when the roots or the certificate change, when a renewal is due, and at the end of the wait. */
  private change(watch: readonly string[], signal: AbortSignal): Promise<void> {
    const { view, clock } = this.collaborators;
    // Nothing announces a correction of the clock, so a wait looks again whenever the pause has doubled.
    const waitMs = Math.min(this.leftMs, Math.max(this.pauseMs, PREMATURE_MS));
    return sleep(clock, Math.max(waitMs, 0), signal, (wake) => {
      const unpark = view.park(watch, wake);
      this.waiting.add(wake);
      return () => {
        this.waiting.delete(wake);
        unpark();
      };
    });
  }
}

const RETRYABLE: ReadonlySet<ApiError['code']> = new Set(['UNAVAILABLE', 'RESOURCE_EXHAUSTED']);
