import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { levelOf, TOLERANCES, type Point, type Quantity } from './levels';
import { plot, type Mark } from './plot';

export const SAMPLE_MS = 30_000;

const STEPS_KEPT = 3_000;
const TRACES_MAX = 100;

/** A report writes what happens into a directory as it happens, so that an interrupted run leaves its results. */
export class Report {
  private findings = 0;
  private startMs: number | undefined;
  private readonly panels = new Map(
    Object.keys(TOLERANCES).map((name) => [name as Quantity, new Map<string, Point[]>()]),
  );
  private readonly marks: Mark[] = [];
  private readonly counts = new Map<string, number>();
  private readonly steps: string[] = [];

  constructor(
    private readonly directory: string,
    readonly plannedMinutes: number,
  ) {
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'samples.tsv'), 'minutes\tquantity\tline\tvalue\n');
    writeFileSync(join(directory, 'run.log'), '');
  }

  get minutes(): number {
    return this.startMs === undefined ? 0 : (performance.now() - this.startMs) / 60_000;
  }

  startClock(): void {
    this.startMs = performance.now();
  }

  log(message: string): void {
    const line = `${new Date().toISOString()} ${message}\n`;
    process.stdout.write(line);
    appendFileSync(join(this.directory, 'run.log'), line);
  }

  /** Remembers a step of the model's applications, to explain a later finding. */
  addStep(line: string): void {
    if (this.steps.push(line) > STEPS_KEPT) this.steps.shift();
  }

  addFinding(text: string, needsSteps = false): void {
    this.log(`finding ${++this.findings}: ${text}`);
    if (needsSteps && this.findings <= TRACES_MAX)
      writeFileSync(join(this.directory, `finding-${this.findings}.log`), [...this.steps, text].join('\n'));
  }

  addOperation(name: string): void {
    this.marks.push([this.minutes, name]);
    this.log(`${name}: started`);
  }

  addSample(quantity: Quantity, line: string, value: number): void {
    if (Number.isNaN(value)) return;
    const lines = this.panels.get(quantity)!;
    if (!lines.has(line)) lines.set(line, []);
    lines.get(line)!.push([this.minutes, value]);
    appendFileSync(
      join(this.directory, 'samples.tsv'),
      `${[this.minutes.toFixed(2), quantity, line, value.toFixed(1)].join('\t')}\n`,
    );
  }

  count(what: string, amount = 1): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + amount);
  }

  draw(): void {
    writeFileSync(join(this.directory, 'plot.svg'), plot(this.panels, this.marks, this.plannedMinutes));
  }

  /** Judges the levels, prints the totals, and returns whether the run has had no finding. */
  conclude(): boolean {
    for (const [quantity, lines] of this.panels) {
      if (lines.size === 0) this.addFinding(`${quantity}: nothing was measured`);
      for (const [line, points] of lines) {
        const { before, last, isLevel } = levelOf(quantity, points, this.plannedMinutes);
        const summary = `${quantity}, ${line}: from ${before.toFixed(1)} to ${last.toFixed(1)}`;
        if (isLevel) this.log(summary);
        else this.addFinding(`${summary}, which is not level`);
      }
    }
    for (const [what, count] of [...this.counts, ['findings', this.findings]]) this.log(`${what}: ${count}`);
    this.draw();
    return this.findings === 0;
  }
}
