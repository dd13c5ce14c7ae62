/** An agent on which a client waits is asked for a sign of life this often, and has this long to give it. */
export const HEARTBEAT = { intervalMs: 2_000, timeoutMs: 5_000 } as const;

const LOOPBACK =
  /^(?:dns:(?:\/\/\/)?|ipv[46]:)?(?:localhost|127(?:\.(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}|\[::1\])(?::\d+)?$/i;

/** `target` is a host with its port, also in gRPC's syntax. */
export const isLoopback = (target: string): boolean => LOOPBACK.test(target);

/** The agents of a client. All calls use one of them until it fails, and then the next. */
export class Rotation<Agent> {
  private position = 0;

  constructor(readonly all: readonly Agent[]) {}

  get current(): Agent {
    return this.after(0);
  }

  /** Returns all agents, beginning with the current one. */
  get inTurn(): readonly Agent[] {
    return this.all.map((_, steps) => this.after(steps));
  }

  after(steps: number): Agent {
    return this.all[(this.position + steps) % this.all.length]!;
  }

  /** It does nothing if another call has left that agent before. */
  leave(agent: Agent): void {
    if (agent === this.current) this.position = (this.position + 1) % this.all.length;
  }

  prefer(agent: Agent): void {
    this.position = this.all.indexOf(agent);
  }
}
