/** These callers share one request. */
class Group<T> {
  readonly answer: Promise<T>;
  resolve!: (value: T) => void;
  reject!: (error: unknown) => void;

  constructor() {
    this.answer = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }
}

/**
 * Shares requests whose answer must be newer than the call: one request is in progress at a time, for all callers that waited before
 * it began. Later callers wait for the next one.
 */
export class Coalesced<T> {
  private waiting: Group<T> | undefined;
  private isBusy = false;

  constructor(private readonly ask: () => Promise<T> | T) {}

  get(): Promise<T> {
    // The request begins at the end of the turn, so that all callers of this turn share it.
    if (!this.isBusy) setImmediate(() => void this.run());
    this.isBusy = true;
    return (this.waiting ??= new Group()).answer;
  }

  private async run(): Promise<void> {
    for (let group = this.waiting; group; group = this.waiting) {
      this.waiting = undefined;
      try {
        group.resolve(await this.ask());
      } catch (error) {
        group.reject(error);
      }
    }
    this.isBusy = false;
  }
}
