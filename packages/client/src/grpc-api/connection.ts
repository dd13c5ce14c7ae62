import { Metadata } from '@grpc/grpc-js';
import { fromJSON, type ServiceDefinition } from '@grpc/proto-loader';
import { expectsToken, tokenFrom, type Current } from '../credentials';
import { variable } from '../environment';
import { transportSettings } from '../settings';
import type { TransportSettings } from '../transport/transport';
import { Agents } from './agents';
import { type Method } from './call';
import { DEFINITIONS } from './proto/definitions';
import { addressesOf, endpointOf, type GrpcApiOptions } from './settings';

const SERVICES = {
  catalog: 'tribune.catalog.v1.Catalog',
  kv: 'tribune.kv.v1.KV',
  leases: 'tribune.lease.v1.Leases',
  sessions: 'tribune.session.v1.Sessions',
} as const;
const DECODING = { longs: String, enums: String, defaults: true, oneofs: true };

/** gRPC's keepalive gives up a silent agent after this time, so this deadline ends no call that could outlast a stall. */
const DEADLINE_MS = 30_000;

export type ServiceName = keyof typeof SERVICES;
export type Tenant = Pick<GrpcApiOptions, 'namespace' | 'partition'>;

/** What the calls of one client have in common. */
export class Connection {
  readonly settings: TransportSettings;
  readonly agents: Agents;
  private readonly token: Current<string>;
  private readonly tenant: Tenant;
  private readonly timeoutMs: number | undefined;
  private readonly definitions = fromJSON(DEFINITIONS as Parameters<typeof fromJSON>[0], DECODING);

  /** @param leavesSilence even the only agent is left when it falls silent, because its name may lead to another one */
  constructor(options: GrpcApiOptions, leavesSilence = false) {
    const { addresses, onWarning } = (this.settings = transportSettings(addressesOf(options), options));
    this.timeoutMs = options.timeoutMs;
    this.token = tokenFrom(options, variable);
    const { namespace = variable('NAMESPACE'), partition = variable('PARTITION') } = options;
    this.tenant = { namespace, partition };
    const use = { hasToken: expectsToken(options, variable), leavesSilence: leavesSilence || addresses.length > 1 };
    const endpoints = addresses.map((address) => endpointOf(address, options, use));
    this.agents = new Agents(endpoints, onWarning);
  }

  /** Returns the methods of a service by their names in the `.proto` file. */
  methodsOf(service: ServiceName): Readonly<Record<string, Method>> {
    return this.definitions[SERVICES[service]] as ServiceDefinition as Record<string, Method>;
  }

  /** Returns the deadline of a unary call at one agent. Without `timeoutMs`, a caller that has a signal decides how long to wait. */
  limitMsFor(signal: AbortSignal | undefined): number {
    return this.timeoutMs ?? (signal ? Infinity : DEADLINE_MS);
  }

  metadataFor(named: Tenant = {}): Metadata {
    const tenant = [named.namespace || this.tenant.namespace, named.partition || this.tenant.partition] as const;
    const values = { 'x-consul-token': this.token(), 'x-consul-namespace': tenant[0], 'x-consul-partition': tenant[1] };
    const metadata = new Metadata();
    for (const [name, value] of Object.entries(values)) if (value) metadata.set(name, value);
    return metadata;
  }
}
