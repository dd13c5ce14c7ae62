import { Writer } from 'protobufjs/minimal';
import type { DiscoveryProto, Received, Sent } from '@tribune/protocol';
import type { Tenant } from '@tribune/tenancy';
import { KINDS, TYPE_NAMES, type DeltaRequest, type DeltaResponse, type Kind } from '../delta/messages';
import { outdated } from '../delta/versions';
import type { WholeRequest, WholeResponse } from '../grpc-client/whole-state-stream';

const URL_PREFIX = 'type.googleapis.com/';

const KIND_OF: Readonly<Record<string, Kind>> = Object.fromEntries(
  KINDS.map((kind) => [URL_PREFIX + TYPE_NAMES[kind], kind]),
);

const TYPE_URLS = Object.fromEntries(
  KINDS.map((kind) => [kind, Buffer.from(URL_PREFIX + TYPE_NAMES[kind])]),
) as Readonly<Record<Kind, Buffer>>;

/** Undefined for types that this server does not send, such as secrets. */
export function requestFromWire(wire: Received<DiscoveryProto['DeltaDiscoveryRequest']>): DeltaRequest | undefined {
  const kind = KIND_OF[wire.typeUrl];
  return (
    kind && {
      kind,
      subscribe: wire.resourceNamesSubscribe,
      unsubscribe: wire.resourceNamesUnsubscribe,
      initialVersions: new Map(Object.entries(wire.initialResourceVersions)),
      nonce: wire.responseNonce,
      error: wire.errorDetail?.message,
    }
  );
}

export function responseToWire({
  kind,
  nonce,
  changed,
  removed,
}: DeltaResponse): Sent<DiscoveryProto['DeltaDiscoveryResponse']> {
  const typeUrl = URL_PREFIX + TYPE_NAMES[kind];
  const resources = [...changed].map(([name, { version, bytes }]) => ({
    ...{ name, version },
    resource: { type_url: typeUrl, value: bytes },
  }));
  return { systemVersionInfo: undefined, resources, removedResources: removed, typeUrl, nonce };
}

/** Returns undefined for a type that this version does not know. */
export function responseFromWire(wire: Received<DiscoveryProto['DeltaDiscoveryResponse']>): DeltaResponse | undefined {
  const kind = KIND_OF[wire.typeUrl];
  const changed = new Map(
    wire.resources.map(({ name, version, resource }) => [name, { version, bytes: resource!.value, parts: [] }]),
  );
  return kind && { kind, nonce: wire.nonce, changed, removed: wire.removedResources };
}

/** The tag of a field whose value has a length. */
const field = (number: number): number => (number << 3) | 2;

/** Returns a request in which these initial versions match no resource. In protobuf, the last entry for a key counts. */
export function withOutdated(request: Buffer, versions: ReadonlyMap<string, string>): Buffer {
  if (versions.size === 0) return request;
  const writer = Writer.create();
  for (const [name, version] of versions)
    writer.uint32(field(5)).fork().uint32(field(1)).string(name).uint32(field(2)).string(outdated(version)).ldelim();
  return Buffer.concat([request, writer.finish()]);
}

/** Returns the bytes of {@link responseToWire}, without the two copies of the message that the generated codec needs. */
export function responseBytes({ kind, nonce, changed, removed }: DeltaResponse): Uint8Array {
  const typeUrl = TYPE_URLS[kind];
  const writer = Writer.create();
  for (const [name, { version, bytes }] of changed) {
    writer.uint32(field(2)).fork().uint32(field(1)).string(version);
    writer.uint32(field(2)).fork().uint32(field(1)).bytes(typeUrl).uint32(field(2)).bytes(bytes).ldelim();
    writer.uint32(field(3)).string(name).ldelim();
  }
  writer.uint32(field(4)).bytes(typeUrl).uint32(field(5)).string(nonce);
  for (const name of removed) writer.uint32(field(6)).string(name);
  return writer.finish();
}

/** Undefined for types that this server does not send. */
export function wholeRequestFromWire({
  typeUrl,
  resourceNames,
  responseNonce,
}: Received<DiscoveryProto['DiscoveryRequest']>): WholeRequest | undefined {
  const kind = KIND_OF[typeUrl];
  return kind && { kind, names: resourceNames, nonce: responseNonce };
}

export function wholeResponseToWire({
  kind,
  nonce,
  resources,
}: WholeResponse): Sent<DiscoveryProto['DiscoveryResponse']> {
  const typeUrl = URL_PREFIX + TYPE_NAMES[kind];
  const all = resources.map(({ bytes }) => ({ type_url: typeUrl, value: bytes }));
  return { versionInfo: nonce, resources: all, typeUrl, nonce };
}

/** The node of a proxy that another program serves, as `consul-dataplane` says it. */
export const nodeNameOf = ({ metadata }: Received<DiscoveryProto['Node']>): string =>
  metadata?.fields.node_name?.stringValue ?? '';

/** The access token of a gRPC client, which cannot send it as other clients do. */
export const tokenInNode = ({ metadata }: Received<DiscoveryProto['Node']>): string =>
  metadata?.fields.token?.stringValue ?? '';

/** Undefined for clients that do not tell it. */
export function envoyVersionOf({ userAgentBuildVersion }: Received<DiscoveryProto['Node']>): string | undefined {
  const version = userAgentBuildVersion?.version;
  return version ? `${version.majorNumber}.${version.minorNumber}.${version.patch}` : undefined;
}

/** The tenant in the metadata of an Envoy or a gRPC client. A part that it does not name is empty. */
export const tenantInNode = ({ metadata }: Received<DiscoveryProto['Node']>): Tenant => ({
  partition: metadata?.fields.partition?.stringValue ?? '',
  namespace: metadata?.fields.namespace?.stringValue ?? '',
});
