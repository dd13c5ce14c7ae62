import { untilBeat, type Clock, type Timer } from '@tribune/platform';
import type { Ballast } from '../storage/ballast';

const CHECK_MS = 1000;
/** With more to spare than a disk can be written with in that time, checks are rarer. */
const AMPLE = { checkMs: 5_000, spareBytes: 8 * 2 ** 30 };
/** A small volume keeps this share free, but no less than the log's buffers need. It fills sooner, so it is checked more often. */
const SMALL = { share: 1 / 4, freeBytesMin: 32 * 2 ** 20, checkMs: 200 };
/** While space is short, a leader tries to transfer leadership once in this many checks. */
const TRANSFER_CHECKS = 10;
/** Successive checks with enough space before the ballast file is written again, also after the start. */
const SUFFICIENT_CHECKS = 10;

export interface SpaceGuardOptions {
  readonly freeBytesMin: number;
}

export interface SpaceGuardCollaborators {
  readonly freeBytes: () => Promise<number>;
  readonly diskBytes?: () => Promise<number>;
  readonly snapshotBytes: () => number;
  readonly ballast: Ballast;
  readonly clock: Clock;
  /** Proposals are refused from now on. Repeated while space is short. */
  readonly onNearlyFull: (freeBytes: number) => void;
  /** The disk was full and the ballast file was deleted. */
  readonly onReleased: (freeBytes: number) => void;
}

/**
 * Monitors free disk space (S5). On a full disk LevelDB can lose acknowledged writes, so proposals are refused while there is
 * still space for three snapshots. Other programs may fill the disk anyway: then the ballast file is deleted, which leaves
 * space to transfer leadership, to store a new term and to restart.
 */
export class SpaceGuard {
  private timer: Timer | undefined;
  private free = Infinity;
  private smallReserve = Infinity;
  private sufficientChecks = 0;
  private lowChecks = 0;
  private filling: Promise<void> | undefined;

  constructor(
    private readonly options: SpaceGuardOptions,
    private readonly collaborators: SpaceGuardCollaborators,
  ) {}

  get isNearlyFull(): boolean {
    return this.availableBytes < this.requiredBytes;
  }

  /** Before anything is opened: a full disk must not keep a server from starting. */
  async start(): Promise<void> {
    const { ballast, diskBytes } = this.collaborators;
    await ballast.open();
    const size = await diskBytes?.().catch(() => undefined);
    if (size) this.smallReserve = Math.max(SMALL.freeBytesMin, Math.floor(size * SMALL.share));
    await this.check();
    this.arm();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    await this.filling;
  }

  /** Free space, including what the ballast holds. */
  get availableBytes(): number {
    return this.free + this.collaborators.ballast.heldBytes;
  }

  get requiredBytes(): number {
    return Math.max(Math.min(this.options.freeBytesMin, this.smallReserve), 3 * this.collaborators.snapshotBytes());
  }

  private arm(): void {
    const { clock, ballast } = this.collaborators;
    const isAmple = this.free > this.requiredBytes + AMPLE.spareBytes && ballast.heldBytes >= ballast.bytes;
    const isSmall = this.smallReserve < this.options.freeBytesMin && !this.isNearlyFull;
    const checkMs = isSmall ? SMALL.checkMs : CHECK_MS;
    this.timer = clock.setTimer(untilBeat(clock, isAmple ? AMPLE.checkMs : checkMs), () => {
      void this.check().then(() => this.timer && this.arm());
    });
  }

  private async check(): Promise<void> {
    // If free space is unknown, assume enough: a broken disk shows with the next write.
    this.free = await this.collaborators.freeBytes().catch(() => Infinity);
    await this.trim();
    if (!this.isNearlyFull) this.lowChecks = 0;
    else if (this.lowChecks++ % TRANSFER_CHECKS === 0) this.collaborators.onNearlyFull(this.free);
  }

  /** Deletes the ballast file when the disk is full, and writes it again later. */
  private async trim(): Promise<void> {
    const { ballast, freeBytes, onReleased } = this.collaborators;
    if (ballast.bytes === 0 || this.filling) return;
    if (this.free < ballast.bytes / 2) {
      this.sufficientChecks = 0;
      if (ballast.heldBytes === 0) return;
      await ballast.release();
      this.free = await freeBytes().catch(() => Infinity);
      return onReleased(this.free);
    }
    this.sufficientChecks = this.free >= this.requiredBytes + ballast.bytes ? this.sufficientChecks + 1 : 0;
    if (this.sufficientChecks < SUFFICIENT_CHECKS || ballast.heldBytes >= ballast.bytes) return;
    // A failure does not matter: it is tried again later.
    const filling = ballast.fill().catch(() => undefined);
    this.filling = filling.then(() => void (this.filling = undefined));
  }
}
