import { Disk } from './disk';
import type { Network } from './network';
import { SimProcess, type Launch } from './process';
import type { Program } from './programs';
import type { Timeline } from './timeline';

/** The wall time at the start of every simulation. */
const EPOCH_MS = Date.UTC(2030, 0, 1);

/** A computer with one address, one disk and two clocks, or a container with a read-only disk and the clocks of its host. */
export class Machine {
  /** The programs that its processes can start, by name. */
  readonly programs: Map<string, Program>;
  /** The environment of its processes. */
  readonly env: Record<string, string> = { TRIBUNE_CLOUD_METADATA: 'off' };
  /** A computer is its own host. */
  readonly host: Machine;
  /** The datacenter of a computer. One without a site is near all others. */
  site: string | undefined;
  /** Other sites reach it even where they are firewalled. */
  isPublic = false;
  disk: Disk;
  isOn = true;
  /** When it last got power, on the timeline. */
  bootedMs = 0;
  private wallOffsetMs = 0;
  private suspendedMs = 0;
  private readonly processes = new Set<SimProcess>();

  constructor(
    readonly name: string,
    readonly address: string,
    readonly timeline: Timeline,
    readonly network: Network,
    host?: Machine,
  ) {
    this.host = host ?? this;
    this.programs = host?.programs ?? new Map();
    this.disk = new Disk(timeline);
    this.disk.isReadOnly = host !== undefined;
    network.attach(this);
  }

  get wallMs(): number {
    return this.host === this ? EPOCH_MS + this.wallOffsetMs + this.timeline.nowMs : this.host.wallMs;
  }

  /** As on Linux, this clock stands still while the machine is suspended. */
  get monotonicMs(): number {
    return this.host === this ? this.timeline.nowMs - this.suspendedMs : this.host.monotonicMs;
  }

  spawn(launch?: Launch): SimProcess {
    if (!this.isOn) this.bootedMs = this.timeline.nowMs;
    this.isOn = true;
    const spawned = new SimProcess(this, launch);
    this.processes.add(spawned);
    spawned.atExit(() => this.processes.delete(spawned));
    return spawned;
  }

  /** Sets the wall clock ahead of the true time, or behind it. */
  skewClock(offsetMs: number): void {
    this.wallOffsetMs = offsetMs;
  }

  /** Ends all processes without closing their connections. What was not synced to the disk is lost. */
  losePower(): void {
    this.isOn = false;
    for (const running of this.processes) running.kill();
    this.disk.losePower();
  }

  replaceDisk(): void {
    this.losePower();
    this.disk = new Disk(this.timeline);
  }

  async suspend(spanMs: number): Promise<void> {
    this.isOn = false;
    for (const running of this.processes) running.pause();
    await this.timeline.sleep(spanMs);
    this.suspendedMs += spanMs;
    this.isOn = true;
    for (const running of this.processes) running.resume();
  }
}
