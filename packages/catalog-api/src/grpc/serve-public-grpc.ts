import {
  addRelay,
  catalogService,
  DISCOVERY_SERVICE,
  KV_VALUE_BYTES_MAX,
  kvService,
  leaseService,
  PROXY_SERVICES,
  sessionService,
  vouchedSender,
  type Callers,
  type CallSender,
  type GrpcServer,
  type PublicClient,
  type RelayOptions,
  type Sender,
} from '@tribune/protocol';
import { DEFAULT_NAME, type Tenancy, type Tenant } from '@tribune/tenancy';

export interface PublicGrpcOptions {
  readonly nodeName: string;
  /** The partition of this agent. @default default */
  readonly partition?: string | undefined;
  /** This agent's default for the calls that no intention matches. @default that of the server */
  readonly defaultIntention?: Sender['defaultIntention'];
  readonly callers: Callers;
  /** What configures Envoy proxies, and answers the programs that start them. @default nothing */
  readonly discovery?: RelayOptions;
  /** @default no tenants */
  readonly tenancy?: Tenancy | undefined;
}

const UNNAMED: Partial<Tenant> = {};

/** Serves the public API over gRPC; call before the server starts. Other agents are believed for whom they ask. */
export function servePublicGrpc(
  server: GrpcServer,
  api: Omit<PublicClient, 'close'>,
  options: PublicGrpcOptions,
): void {
  const { discovery } = options;
  const clientOf = (
    token: string,
    sender: CallSender | undefined,
  ): [() => string, Sender | undefined, Partial<Tenant>] => [
    () => token,
    sender && senderFor(sender, options),
    sender?.tenant ?? UNNAMED,
  ];
  if (discovery)
    for (const name of PROXY_SERVICES)
      addRelay(server, name, { ...discovery, sender: (one) => relayedSender(one, name, options) });
  server.add(
    'tribune.catalog.v1.Catalog',
    catalogService((...call) => api.catalogFor(...clientOf(...call)), options.tenancy, options.callers),
  );
  server.add(
    'tribune.kv.v1.KV',
    kvService((...call) => api.kvFor(...clientOf(...call)), options.tenancy),
  );
  server.add(
    'tribune.lease.v1.Leases',
    leaseService((...call) => api.leasesFor(...clientOf(...call))),
  );
  server.add(
    'tribune.session.v1.Sessions',
    sessionService((...call) => api.sessionsFor(...clientOf(...call))),
  );
}

/** A proxy that names no node runs on that of its agent, so xDS also gets the agent's partition, and its default for intentions. */
function relayedSender(given: CallSender, service: string, options: PublicGrpcOptions): Sender {
  const { nodeName, partition = DEFAULT_NAME, defaultIntention, callers } = options;
  const sender = vouchedSender(given, nodeName, callers);
  const isOwn = callers === 'applications' || !given.relayed?.node;
  return isOwn && service === DISCOVERY_SERVICE ? { ...sender, partition, defaultIntention } : sender;
}

function senderFor(given: CallSender, { nodeName, callers }: PublicGrpcOptions): Sender {
  const vouched = vouchedSender(given, nodeName, callers);
  const sender = given.call ? { ...vouched, call: given.call } : vouched;
  if (callers === 'applications') return sender;
  // An agent may leave out its limit.
  return given.relayed ? { valueBytesMax: KV_VALUE_BYTES_MAX, ...sender } : { ...sender, isComponent: true };
}
