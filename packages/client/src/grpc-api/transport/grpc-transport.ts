import { TribuneError } from '../../errors';
import type { TribuneOptions } from '../../settings';
import type { SessionCalls, Transport } from '../../transport/transport';
import { Connection } from '../connection';
import { Calls, needsHttp, ttlOf } from './calls';
import { catalogCalls } from './catalog';
import { keyCalls } from './kv';
import { leaseCalls } from './leases';

/** Makes a client use Tribune's gRPC API alone: `new Tribune({ transport: grpcTransport })`. */
export function grpcTransport(options: TribuneOptions): Transport {
  if (options.fetch) throw new TribuneError('INVALID', 'fetch: the gRPC transport does not use it');
  return transportOf(new Connection(options, true), options.datacenter);
}

export const transportOf = (connection: Connection, datacenter?: string): Transport => ({
  settings: connection.settings,
  kv: keyCalls(new Calls(connection, 'kv', datacenter)),
  catalog: catalogCalls(new Calls(connection, 'catalog'), datacenter),
  sessions: sessionCalls(new Calls(connection, 'sessions', datacenter)),
  leases: leaseCalls(new Calls(connection, 'leases', datacenter)),
  atAgent() {
    throw needsHttp('lease: an instance cannot be registered without one');
  },
});

const sessionCalls = (sessions: Calls<'sessions'>): SessionCalls => ({
  async create({ name, ttlMs, behavior }, signal) {
    const request = { name, ttlMs: ttlOf(ttlMs), behavior: behavior === 'delete' ? 'DELETE' : 'RELEASE' } as const;
    return (await sessions.send('create', request, { signal })).id;
  },
  renew: (id, { number: copy, signal }) => sessions.send('renew', { id }, { copy, signal }),
  destroy: (id) => sessions.send('destroy', { id }),
});
