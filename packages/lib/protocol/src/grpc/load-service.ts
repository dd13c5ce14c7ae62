import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  makeGenericClientConstructor,
  status,
  type MethodDefinition,
  type ServiceClientConstructor,
  type ServiceDefinition,
} from '@grpc/grpc-js';
import type { PackageDefinition } from '@grpc/proto-loader';
import type { IConversionOptions } from 'protobufjs';
import { BufferReader } from 'protobufjs/minimal';
import { BoundedMap, declareSize, withinHeap } from '@tribune/platform';
import type * as FileDescriptors from './file-descriptors';
import { RESPONSE_TOO_LARGE, RpcError } from './rpc-error';
import { methodsOf, type MessageType, type ServiceMethod } from './service-methods';

const BUNDLED = join(__dirname, 'proto');
/** The contract lives in the repository's `proto/` folder; the bundle has a copy beside it. */
export const PROTO_ROOT = existsSync(BUNDLED) ? BUNDLED : resolve(__dirname, '../../../../../proto');

const FILES = {
  'tribune.state.v1.State': 'tribune/state/v1/state.proto',
  'tribune.journal.v1.Journal': 'tribune/journal/v1/journal.proto',
  'tribune.raft.v1.RaftTransport': 'tribune/raft/v1/raft.proto',
  'tribune.membership.v1.Membership': 'tribune/membership/v1/membership.proto',
  'tribune.agent.v1.Agent': 'tribune/agent/v1/agent.proto',
  'tribune.control.v1.Control': 'tribune/control/v1/control.proto',
  'tribune.node.v1.Node': 'tribune/node/v1/node.proto',
  'tribune.node.v1.NodeStatus': 'tribune/node/v1/node.proto',
  'tribune.node.v1.NodeHttp': 'tribune/node/v1/node.proto',
  'tribune.authority.v1.Authority': 'tribune/authority/v1/authority.proto',
  'tribune.enrolment.v1.Enrolment': 'tribune/enrolment/v1/enrolment.proto',
  'tribune.tunnel.v1.Tunnel': 'tribune/tunnel/v1/tunnel.proto',
  'tribune.catalog.v1.Catalog': 'tribune/catalog/v1/catalog.proto',
  'tribune.kv.v1.KV': 'tribune/kv/v1/kv.proto',
  'tribune.lease.v1.Leases': 'tribune/lease/v1/lease.proto',
  'tribune.session.v1.Sessions': 'tribune/session/v1/session.proto',
  'envoy.service.discovery.v3.AggregatedDiscoveryService': 'envoy/service/discovery/v3/ads.proto',
  'hashicorp.consul.dataplane.DataplaneService': 'hashicorp/consul/dataplane/dataplane.proto',
  'hashicorp.consul.serverdiscovery.ServerDiscoveryService': 'hashicorp/consul/serverdiscovery/serverdiscovery.proto',
  'hashicorp.consul.acl.ACLService': 'hashicorp/consul/acl/acl.proto',
  'hashicorp.consul.connectca.ConnectCAService': 'hashicorp/consul/connectca/ca.proto',
  'hashicorp.consul.dns.DNSService': 'hashicorp/consul/dns/dns.proto',
  'hashicorp.consul.internal.peering.PeeringService': 'hashicorp/consul/peering/peering.proto',
  'hashicorp.consul.internal.peering.StoredPeerings': 'hashicorp/consul/peering/stored_peerings.proto',
  'hashicorp.consul.internal.peerstream.PeerStreamService': 'hashicorp/consul/peerstream/peerstream.proto',
  'hashicorp.consul.internal.operator.OperatorService': 'hashicorp/consul/operator/operator.proto',
  'hashicorp.consul.internal.configentry.ConfigEntryService': 'hashicorp/consul/configentry/config_entry.proto',
  'hashicorp.consul.internal.autoconf.AutoConfig': 'hashicorp/consul/autoconf/auto_config.proto',
  'subscribe.StateChangeSubscription': 'hashicorp/consul/subscribe/subscribe.proto',
  'grpc.health.v1.Health': 'grpc/health/v1/health.proto',
} as const;
export type ServiceName = keyof typeof FILES;

/** The services for applications. */
export const PUBLIC_SERVICES = [
  'tribune.catalog.v1.Catalog',
  'tribune.kv.v1.KV',
  'tribune.lease.v1.Leases',
  'tribune.session.v1.Sessions',
] as const satisfies readonly ServiceName[];

/** What Envoy proxies and gRPC clients get their configuration from. */
export const DISCOVERY_SERVICE = 'envoy.service.discovery.v3.AggregatedDiscoveryService' satisfies ServiceName;

/** What proxies, and the programs that start them, ask servers for. */
export const PROXY_SERVICES = [
  DISCOVERY_SERVICE,
  'hashicorp.consul.dataplane.DataplaneService',
  'hashicorp.consul.serverdiscovery.ServerDiscoveryService',
  'hashicorp.consul.acl.ACLService',
  'hashicorp.consul.connectca.ConnectCAService',
] as const satisfies readonly ServiceName[];

/** Answered by every agent itself. */
export const DNS_SERVICE = 'hashicorp.consul.dns.DNSService' satisfies ServiceName;

/** The owner of a node reaches the HTTP API of its `catalog-api` through this. */
export const NODE_HTTP = 'tribune.node.v1.NodeHttp' satisfies ServiceName;

interface Loaded {
  readonly definition: ServiceDefinition;
  readonly client: ServiceClientConstructor;
}

const loaded = new Map<ServiceName, Loaded>();

/**
 * 64-bit integers arrive as decimal text (exact); absent fields get their defaults; oneofs name their case. The script `messages` in
 * `package.json` makes the types with the same options.
 */
const CONVERSION: IConversionOptions = { longs: String, enums: String, defaults: true, oneofs: true };

export function loadService(name: ServiceName): Loaded {
  let entry = loaded.get(name);
  if (!entry) loaded.set(name, (entry = load(name)));
  return entry;
}

/** The methods of a service for who passes its messages on without reading them. */
export function rawDefinition(name: ServiceName): ServiceDefinition {
  const { definition } = loadService(name);
  const raw = {
    ...{ requestSerialize: asIs, requestDeserialize: asIs },
    ...{ responseSerialize: asIs, responseDeserialize: asIs },
  };
  return Object.fromEntries(Object.entries(definition).map(([method, one]) => [method, { ...one, ...raw }]));
}

const asIs = (bytes: Buffer): Buffer => bytes;

/** What proto-loader's `loadSync` does, without the descriptors that only reflection needs. */
function load(name: ServiceName): Loaded {
  const methods = methodsOf(name, FILES[name], PROTO_ROOT);
  const definition: ServiceDefinition = Object.fromEntries(
    methods.map((method) => [method.name, methodDefinition(name, method)]),
  );
  return { definition, client: makeGenericClientConstructor(definition, name) };
}

function methodDefinition(service: ServiceName, method: ServiceMethod): MethodDefinition<object, object> {
  const request = codecOf(() => method.request);
  const response = codecOf(() => method.response);
  const decode = service === 'tribune.catalog.v1.Catalog' ? ifItFits(response.deserialize) : response.deserialize;
  const isPublicWatch = method.name.startsWith('Watch') && PUBLIC_SERVICES.some((name) => name === service);
  return {
    path: `/${service}/${method.name}`,
    originalName: method.name.charAt(0).toLowerCase() + method.name.slice(1),
    requestStream: method.requestStream,
    responseStream: method.responseStream,
    requestSerialize: request.serialize,
    requestDeserialize: request.deserialize,
    responseSerialize: method.name.startsWith('Watch') ? encodedOnce(response.serialize) : response.serialize,
    responseDeserialize: isPublicWatch ? decodedOnce(decode) : decode,
  };
}

/** protobufjs writes a lone surrogate as invalid UTF-8, and refuses to read that. One such text must not end a stream for everybody. */
class LenientReader extends BufferReader {
  override stringVerify(): string {
    return this.string();
  }
}

/** @param typeOf the bundle makes a type when it is first used */
function codecOf(typeOf: () => MessageType) {
  let known: MessageType | undefined;
  return {
    serialize(value: object) {
      const type = (known ??= typeOf());
      return type.encode(type.fromObject(value)).finish() as Buffer;
    },
    deserialize(bytes: Buffer) {
      const type = (known ??= typeOf());
      return type.toObject(type.decode(new LenientReader(bytes)), CONVERSION);
    },
  };
}

/** A response of the catalog consists of short texts, which take many times its size in memory. */
function ifItFits(deserialize: (bytes: Buffer) => object): (bytes: Buffer) => object {
  const bytesMax = withinHeap(Infinity, 1 / 20);
  return (bytes) => {
    if (bytes.length > bytesMax) throw new RpcError(status.RESOURCE_EXHAUSTED, RESPONSE_TOO_LARGE);
    return deserialize(bytes);
  };
}

const DECODED_MAX = declareSize({ name: 'protocol.decodedMessages', default: 64, min: 2 });
const DECODED_BYTES_MAX = 2 << 20;
/** A shorter message is compared only with the last one. Longer ones are found by a beginning of this length. */
const HEAD_BYTES = 256;

interface Decoded {
  readonly bytes: Buffer;
  readonly message: object;
}

/** A client agent receives one change for many watchers: in a row, or mixed with the next changes if they are large. */
function decodedOnce(deserialize: (bytes: Buffer) => object): (bytes: Buffer) => object {
  const recent = new BoundedMap<string, Decoded>({ sizeMax: DECODED_MAX, weightMax: DECODED_BYTES_MAX });
  const decoded = (bytes: Buffer): Decoded => {
    if (bytes.length < HEAD_BYTES) return { bytes, message: deserialize(bytes) };
    const key = bytes.toString('latin1', 0, HEAD_BYTES);
    const known = recent.use(key);
    if (known?.bytes.equals(bytes)) return known;
    const made = { bytes, message: deserialize(bytes) };
    recent.set(key, made, bytes.length);
    return made;
  };
  let last: Decoded | undefined;
  return (bytes) => {
    if (!last?.bytes.equals(bytes)) last = decoded(bytes);
    return last.message;
  };
}

/** Many watchers get the same message. */
function encodedOnce(serialize: (value: object) => Buffer): (value: object) => Buffer {
  const encoded = new WeakMap<object, Buffer>();
  return (value) => {
    let bytes = encoded.get(value);
    if (!bytes) encoded.set(value, (bytes = serialize(value)));
    return bytes;
  };
}

/** The contract of services for clients that have no files; costs more than {@link loadService}. */
export function describedServices(names: readonly ServiceName[]): PackageDefinition {
  const { describedPackage } = require('./file-descriptors') as typeof FileDescriptors;
  return describedPackage(
    names.map((name) => join(PROTO_ROOT, FILES[name])),
    [PROTO_ROOT],
  );
}
