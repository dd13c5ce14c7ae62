import { settingsFrom, type TribuneOptions } from '../settings';
import type { Transport } from '../transport/transport';
import { AgentRegistration } from './agent-registration';
import { catalogCalls } from './catalog';
import { keyCalls } from './kv';
import { leaseCalls } from './leases';
import { Requests } from './requests';
import { sessionCalls } from './sessions';

/** Reaches the agents of Tribune and of Consul through their HTTP API. */
export function httpTransport(options: TribuneOptions): Transport {
  const requests = new Requests(settingsFrom(options));
  return {
    settings: requests.settings,
    kv: keyCalls(requests),
    catalog: catalogCalls(requests),
    sessions: sessionCalls(requests),
    leases: leaseCalls(requests),
    atAgent: (id, ttlMs) => new AgentRegistration(requests, id, ttlMs),
  };
}
