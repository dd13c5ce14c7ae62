/** The reasons of this many suspensions are remembered. */
const REASONS_MAX = 256;

/** Whether the application wants its instance to get no requests, and which suspensions it has ended. */
export class Suspension {
  private present: string | undefined;
  private readonly used = new Set<string>();

  /** It is undefined while the instance is meant to get requests. */
  get reason(): string | undefined {
    return this.present;
  }

  set(reason: string | undefined): void {
    this.present = reason;
    if (reason === undefined) return;
    this.used.delete(reason);
    this.used.add(reason);
    if (this.used.size > REASONS_MAX) this.used.delete(this.used.values().next().value!);
  }

  /** Whether the servers lack the present suspension, or have one that has ended. Any other reason is an operator's, whose maintenance stays. */
  differsFrom(maintenance: string | undefined): boolean {
    return maintenance !== this.present && (maintenance === undefined || this.used.has(maintenance));
  }
}
