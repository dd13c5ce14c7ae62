/** A limited number of places. Who finds none waits, in the order of arrival. */
export class Slots {
  private readonly waiting = new Set<() => void>();

  constructor(private free: number) {}

  /** Rejects if the signal is aborted before a place is free. */
  async enter(signal: AbortSignal): Promise<void> {
    if (this.free === 0) return this.turn(signal);
    this.free -= 1;
  }

  leave(): void {
    const [next] = this.waiting;
    if (next) next();
    else this.free += 1;
  }

  private turn(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (): void => {
        this.waiting.delete(begin);
        signal.removeEventListener('abort', giveUp);
      };
      const begin = (): void => {
        end();
        resolve();
      };
      const giveUp = (): void => {
        end();
        reject(signal.reason);
      };
      this.waiting.add(begin);
      signal.addEventListener('abort', giveUp);
    });
  }
}
