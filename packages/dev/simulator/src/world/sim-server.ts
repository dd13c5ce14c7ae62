import type { OtherServer } from '@tribune/journal';
import { MemoryDatabase } from '@tribune/journal/testing';
import { silentLogger, type Clock, type Random } from '@tribune/platform';
import { RaftNode } from '@tribune/raft-core';
import {
  coreOf,
  MemoryDisk,
  MemorySnapshotStore,
  type CoreView,
  type ExpireSessions,
} from '@tribune/raft-core/testing';
import type { Invariants } from '../checkers/invariants';
import type { WorldBug } from '../faults/planted-bugs';
import type { Profile } from '../faults/profiles';
import type { Expiries } from '../workload/expiries';
import { leaderDuties } from './leader-duties';
import { MachineClock } from './machine-clock';
import { simJournal } from './sim-journal';
import { SimLogStore } from './sim-log-store';
import type { SimNetwork } from './sim-network';
import { SimSnapshotStore } from './sim-snapshot-store';
import { StoreMachine } from './store-machine';

export interface SimServerWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly network: SimNetwork;
  readonly profile: Profile;
  readonly bug: WorldBug | undefined;
  readonly invariants: Invariants;
  readonly expiries: Expiries;
}

/** One run of the process, from start to crash. */
interface Process {
  readonly node: RaftNode;
  readonly machine: StoreMachine;
  readonly clock: MachineClock;
  readonly log: SimLogStore;
  readonly sessions: ExpireSessions;
  failure?: Error;
}

/** Production's default. */
const TICK_MS = 10;
const DISK_WRITE_MS_MAX = 4;
const POWER_FAILURE_MS_MAX = 10;
const ISOLATION_MS_MAX = 250;

/** A production RaftNode on a simulated machine. Only its disk survives a `crash`. */
export class SimServer {
  readonly disk = new MemoryDisk();
  private snapshots = new MemorySnapshotStore();
  private journalDisk = new MemoryDatabase();
  private crashes = 0;
  private process: Process | undefined;
  private isReady = false;
  onElected: () => void = () => undefined;

  constructor(
    readonly id: string,
    private readonly world: SimServerWorld,
  ) {
    // A new server with a new id: its empty log is not a lost one.
    this.disk.missingUpTo = 0;
  }

  get isOn(): boolean {
    return this.process !== undefined;
  }

  /** It answers requests: it has started and is not paused. */
  get isServing(): boolean {
    return this.isReady && !this.process!.clock.isPaused;
  }

  get node(): RaftNode | undefined {
    return this.isReady ? this.process?.node : undefined;
  }

  get machine(): StoreMachine | undefined {
    return this.process?.machine;
  }

  get sessions(): ExpireSessions | undefined {
    return this.process?.sessions;
  }

  /** It stopped by itself and will not continue. */
  get failure(): Error | undefined {
    return this.process?.failure;
  }

  get clock(): MachineClock | undefined {
    return this.process?.clock;
  }

  get core(): CoreView | undefined {
    return this.isReady ? coreOf(this.process!.node) : undefined;
  }

  async start(): Promise<void> {
    const { clock: time, random, network, profile, bug, invariants, expiries } = this.world;
    const clock = new MachineClock(time, random, profile.drift, () => this.process?.node === node && this.observe());
    const faults = { writeMsMax: DISK_WRITE_MS_MAX, slow: profile.slowDisk };
    const log = new SimLogStore(
      this.disk,
      clock,
      random,
      faults,
      bug,
      (batch) => invariants.writes(this, batch),
      () => this.maybeShortPowerFailure(),
    );
    const journal = simJournal(this.journalDisk, clock, () => this.otherJournals());
    await journal.start();
    const applies = (index: number, command: Uint8Array): void => invariants.applies(this.id, index, command);
    const machine = new StoreMachine(applies, bug, journal);
    const { pace, snapshotThreshold, readLeases, appendBytesMax } = profile;
    const node = new RaftNode(
      {
        id: this.id,
        address: this.id,
        tickMs: TICK_MS * pace,
        freeBytesMin: 1,
        snapshotThreshold,
        trailingLogs: 10,
        readLeases,
        appendBytesMax,
      },
      {
        logStore: log,
        snapshotStore: new SimSnapshotStore(this.snapshots, clock),
        transport: network.transportOf(this.id, clock),
        stateMachine: machine,
        clock,
        random,
        logger: silentLogger,
        nextTurn: (run) => void clock.setTimer(0, run),
      },
    );
    const sessions = leaderDuties(node, machine.view, clock, (command) => expiries.proposes(command));
    const run: Process = { node, machine, clock, log, sessions };
    node.on((event) => {
      if (event.kind === 'roleChanged' && event.role === 'leader') this.elected(event.term);
      if (event.kind === 'failed') run.failure = event.error;
    });
    this.process = run;
    await node.start();
    if (this.process?.node === node) this.isReady = true;
  }

  /** Power failure. The old node object still exists, but without timers, disk and network. */
  crash(): void {
    this.process?.log.powerOff();
    this.process?.clock.powerOff();
    // Without the random numbers of the world: its histories stay as they were.
    this.journalDisk.losePower((this.crashes++ % 3) / 2);
    this.process = undefined;
    this.isReady = false;
    this.world.network.unplug(this.id);
  }

  /**
   * The end of the log is damaged at the next start (storage rule S3). Not if the log has only its first entry: without
   * it a server cannot know whether others exist, and refuses to start (RAFT_LOG_LOST).
   */
  damage(entries: number): void {
    const { disk } = this;
    if (disk.base.index + disk.entries.length <= 1) return;
    const kept = Math.max(0, disk.entries.length - entries);
    disk.missingUpTo = Math.max(disk.missingUpTo, disk.base.index + disk.entries.length);
    disk.entries = disk.entries.slice(0, kept);
  }

  /** Log and snapshots are missing at the next start; term and vote have a copy elsewhere. */
  loseLog(): void {
    const { disk } = this;
    disk.missingUpTo = Math.max(1, disk.base.index + disk.entries.length);
    disk.base = { index: 0, term: 0 };
    disk.entries = [];
    this.snapshots = new MemorySnapshotStore();
    this.journalDisk = new MemoryDatabase();
  }

  /** Of the servers that answer. */
  private otherJournals(): readonly OtherServer[] {
    const others = this.world.invariants.servers as readonly SimServer[];
    return others.flatMap(({ id, isServing, machine }) => {
      if (id === this.id || !isServing || !machine) return [];
      return [{ journal: machine.journal, applied: async () => machine.appliedIndex, close: () => undefined }];
    });
  }

  private elected(term: number): void {
    const { clock, invariants, network, random, profile } = this.world;
    invariants.leads(this, term);
    this.onElected();
    if (random.next() >= profile.isolateLeader) return;
    const crashAndRestart = (): void => {
      if (!network.isFaultFree) for (const { id } of invariants.servers) network.cut(this.id, id);
    };
    if (random.next() < 0.5) crashAndRestart();
    else clock.setTimer(random.next() * ISOLATION_MS_MAX, crashAndRestart);
  }

  /** A restart within a few milliseconds. */
  private maybeShortPowerFailure(): void {
    const { clock, random, profile, network } = this.world;
    const { process } = this;
    if (network.isFaultFree || random.next() >= profile.shortPowerFailure) return;
    clock.setTimer(random.next() * POWER_FAILURE_MS_MAX, () => {
      if (this.process !== process) return;
      this.crash();
      clock.setTimer(random.next() * POWER_FAILURE_MS_MAX, () => !this.isOn && void this.start());
    });
  }

  private observe(): void {
    if (this.isReady) this.world.invariants.observe(this);
  }
}
