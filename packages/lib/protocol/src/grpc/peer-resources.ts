import { PROTO_ROOT } from './load-service';
import { methodsOf, type MessageType } from './service-methods';

/** An instance with its node and checks, as Consul's JSON has it. Fields with their zero value are missing. */
export interface InstanceRecord {
  readonly Node?: Readonly<Record<string, unknown>>;
  readonly Service?: Readonly<Record<string, unknown>>;
  readonly Checks?: readonly Readonly<Record<string, unknown>>[];
}

/** What peered clusters send each other, by the name of its type. */
export interface PeerResources {
  /** All names, also those of services without instances. */
  readonly ExportedServiceList: { readonly Services?: readonly string[] };
  /** All instances of a service. */
  readonly ExportedService: { readonly Nodes?: readonly InstanceRecord[] };
  readonly PeeringTrustBundle: {
    readonly TrustDomain?: string;
    readonly RootPEMs?: readonly string[];
    readonly ExportedPartition?: string;
  };
  readonly PeeringServerAddresses: { readonly Addresses?: readonly string[] };
}

interface Codec<Resource> {
  encode(resource: Resource): Buffer;
  /** Without the fields that are not set. */
  decode(bytes: Uint8Array): Resource;
}

const FILE = 'hashicorp/consul/peerstream/peerstream.proto';

/** The resources as bytes: they travel in messages that do not know their types. */
export const PEER_RESOURCES: { readonly [Name in keyof PeerResources]: Codec<PeerResources[Name]> } = {
  ExportedServiceList: codec('Services', 'request'),
  ExportedService: codec('Services', 'response'),
  PeeringTrustBundle: codec('Cluster', 'request'),
  PeeringServerAddresses: codec('Cluster', 'response'),
};

function codec<Resource>(method: string, part: 'request' | 'response'): Codec<Resource> {
  let known: MessageType | undefined;
  const type = (): MessageType =>
    (known ??= methodsOf('hashicorp.consul.internal.peerstream.Resources', FILE, PROTO_ROOT).find(
      ({ name }) => name === method,
    )![part]);
  return {
    encode: (resource) =>
      type()
        .encode(type().fromObject(resource as object))
        .finish() as Buffer,
    decode: (bytes) => type().toObject(type().decode(bytes), { longs: Number }) as Resource,
  };
}
