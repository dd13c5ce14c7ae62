import { ACL_KINDS } from '@tribune/acl';
import { KIND_NAMES } from '@tribune/config-entry';
import type { Latencies, Observations } from '@tribune/platform';
import { PREPARED_QUERY } from '@tribune/model';
import type { Write } from './admission/write';

const OPERATIONS: ReadonlyMap<string, string> = new Map([
  ...['kv', 'txn', 'register', 'deregister', PREPARED_QUERY].map((kind) => [kind, kind] as const),
  ...['session-create', 'session-destroy'].map((kind) => [kind, 'session'] as const),
  ...KIND_NAMES.map((kind) => [kind, 'config-entry'] as const),
  ['service-intentions', 'intention'],
]);
const ACCESS: ReadonlySet<string> = new Set(Object.values(ACL_KINDS));

/** How long commands take, by what they do. */
export class CommandLatency {
  private readonly known = new Map<string, Observations>();

  constructor(private readonly latencies: Latencies<'command'>) {}

  observe({ kind, deletesEntry }: Write, seconds: number): void {
    const operation = ACCESS.has(kind) && deletesEntry ? `${kind}-delete` : kind;
    let one = this.known.get(operation);
    if (!one) this.known.set(operation, (one = this.latencies.of({ command: nameOf(operation, kind) })));
    one.observe(seconds);
  }
}

const nameOf = (operation: string, kind: string): string =>
  ACCESS.has(kind) ? operation : (OPERATIONS.get(kind) ?? 'other');
