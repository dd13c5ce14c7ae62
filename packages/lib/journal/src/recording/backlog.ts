import { BYTES_MAX, type AppliedChanges } from './change-queue';
import type { Recorder } from './recorder';

/** Holds what the server applies while the journal's database is being opened. Changes beyond the queue's limit become a gap. */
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
