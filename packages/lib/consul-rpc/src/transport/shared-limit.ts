/** The connection of an agent. */
export interface Client {
  close(reason: string): void;
}

/** What all connections may use together. When there is not enough, the connection that uses most is closed. */
export class SharedLimit {
  private readonly byClient = new Map<Client, number>();
  private used = 0;

  constructor(
    private readonly max: number,
    private readonly what: string,
  ) {}

  take(client: Client, amount: number): void {
    this.change(client, amount);
    while (this.used > this.max) this.closeLargest();
  }

  /** A connection that was closed has nothing left to give. */
  give(client: Client, amount: number): void {
    this.change(client, -Math.min(amount, this.byClient.get(client) ?? 0));
  }

  /** Whether all connections together use more than `threshold`, and this one uses at least its share of that. */
  exceedsShare(client: Client, threshold: number): boolean {
    return this.used > threshold && (this.byClient.get(client) ?? 0) >= threshold / this.byClient.size;
  }

  private change(client: Client, by: number): void {
    const now = (this.byClient.get(client) ?? 0) + by;
    if (now === 0) this.byClient.delete(client);
    else this.byClient.set(client, now);
    this.used += by;
  }

  private closeLargest(): void {
    const [client, amount] = [...this.byClient].reduce((most, each) => (each[1] > most[1] ? each : most));
    this.change(client, -amount);
    client.close(`all agents together have more than ${this.max} ${this.what}, and this one has ${amount}`);
  }
}
