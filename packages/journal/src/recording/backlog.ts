import type { AppliedChanges } from './change-queue';
import type { Recorder } from './recorder';

/** Further changes become a gap, which the other servers fill. */
const BYTES_MAX = 96 << 20;

/** Holds what the server applies while the journal's database is being opened. */
export class Backlog {
  private readonly steps: ((recorder: Recorder) => void)[] = [];
  private bytes = 0;
  private last = 0;

  add(changes: AppliedChanges): void {
    this.bytes += changes.bytes;
    if (this.bytes <= BYTES_MAX) this.steps.push((recorder) => recorder.add(changes));
    this.last = changes.revision;
  }

  reached(revision: number): void {
    if (this.bytes <= BYTES_MAX) this.steps.push((recorder) => recorder.reached(revision));
    this.last = revision;
  }

  skipTo(revision: number): void {
    if (this.bytes <= BYTES_MAX) this.steps.push((recorder) => recorder.skipTo(revision));
    this.last = revision;
  }

  passTo(recorder: Recorder): void {
    for (const step of this.steps) step(recorder);
    if (this.bytes > BYTES_MAX) recorder.skipTo(this.last);
  }
}
