import type { Knowledge, Status } from '../model';

/** An application that `lies` responds with 200, but says in the body that it is down. */
export type Condition = 'works' | 'struggles' | 'fails' | 'lies' | 'hangs' | 'dead';

export const statusOf = (condition: Condition): Status =>
  condition === 'works' ? 'passing' : condition === 'struggles' ? 'warning' : 'critical';

/** An application's side of one kind of check. */
export interface Health {
  readonly status: Knowledge<Status>;
  /** Registers the check, by passing its definition to `send`. */
  register(address: string, send: (definition: object) => Promise<void>): Promise<void>;
  /** Repeats the registration with `send`. Most kinds of checks do not notice that. */
  repeat?(send: () => Promise<unknown>): Promise<void>;
  become(condition: Condition): void;
  close(): void;
}
