import type { ProposeResult } from '@tribune/protocol';
import { refused } from '../admission/write';
import { SchemaOverload, type SchemaThread } from './schema-thread';

export type Schemas = Pick<SchemaThread, 'problemOf' | 'stop'>;

/**
 * The comparisons of the values of one write with schemas. They run on another thread, and the rules can change meanwhile. So
 * the write is judged again when they are done, by the rules of that moment and the results that are kept here.
 */
export class Comparisons {
  private readonly problems = new Map<string, string | undefined>();
  private started: Promise<void>[] = [];

  constructor(private readonly schemas: Schemas) {}

  /** A comparison that has not been made begins now, and has no problem yet. `place` tells the values of a transaction apart. */
  problemOf(schema: string, value: Uint8Array | undefined, place = 0): string | undefined {
    const name = `${place} ${schema}`;
    if (!this.problems.has(name))
      this.started.push(this.schemas.problemOf(schema, value).then((problem) => void this.problems.set(name, problem)));
    return this.problems.get(name);
  }

  /** Resolves when the comparisons that have begun since the last call are done. Undefined if there are none. */
  running(): Promise<ProposeResult | void> | undefined {
    const { started } = this;
    if (started.length === 0) return undefined;
    this.started = [];
    return Promise.all(started).then(() => undefined, overloadOf);
  }
}

function overloadOf(error: unknown): ProposeResult {
  if (error instanceof SchemaOverload) return refused(error.message, true);
  throw error;
}
