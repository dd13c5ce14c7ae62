import { encodeJson } from '@tribune/http-api';
import type { LocalService } from '@tribune/protocol';

const PRIME = 0x100000001b3n;
const OFFSET = 0xcbf29ce484222325n;

type Unhashed = 'locality' | 'lease' | 'ownWeights' | 'isProtected' | 'createIndex' | 'modifyIndex';

/**
 * The content hash that `?hash=` is compared with. Equal to Consul's, which is HashiCorp's `hashstructure` over the Go type
 * `AgentService`. Only services with a proxy differ: their proxy settings are hashed as JSON.
 */
export function contentHash(fields: Omit<LocalService['service'], Unhashed>): string {
  const { kind, id, service, tags, meta, port, ports, address, socketPath, ...others } = fields;
  const { taggedAddresses, weights, enableTagOverride, proxy, connectNative, ...forgotten } = others;
  // The compiler refuses a new field that is neither hashed nor in `Unhashed`. A blocking query would miss its changes.
  forgotten satisfies Record<string, never>;
  const { passing, warning } = weights;
  const addresses = Object.entries(taggedAddresses ?? {}).map(
    ([name, tagged]) =>
      [name, ofStruct('ServiceAddress', { Address: ofText(tagged.address), Port: ofInt(tagged.port) })] as const,
  );
  const hash = ofStruct('AgentService', {
    Kind: ofText(kind),
    ID: ofText(id),
    Service: ofText(service),
    Tags: ofList((tags ?? []).map(ofText)),
    Meta: ofMap(Object.entries(meta ?? {}).map(([key, value]) => [key, ofText(value)])),
    Port: ofInt(port),
    Ports: ofList(
      (ports ?? []).map(({ name, port, isDefault }) =>
        ofStruct('ServicePort', { Name: ofText(name), Port: ofInt(port), Default: ofFlag(isDefault) }),
      ),
    ),
    Address: ofText(address),
    SocketPath: ofText(socketPath),
    TaggedAddresses: ofMap(addresses),
    Weights: ofStruct('AgentWeights', { Passing: ofInt(passing), Warning: ofInt(warning) }),
    EnableTagOverride: ofFlag(enableTagOverride),
    CreateIndex: ofInt(0),
    ModifyIndex: ofInt(0),
    ContentHash: ofText(''),
    Proxy: proxy ? ofText(encodeJson(proxy)) : ofInt(0),
    Connect: connectNative
      ? ofStruct('AgentServiceConnect', { Native: ofFlag(true), SidecarService: ofInt(0) })
      : ofInt(0),
    PeerName: ofText(''),
  });
  return hash.toString(16);
}

function ofStruct(name: string, fields: Readonly<Record<string, bigint>>): bigint {
  return ofText(name) ^ ofMap(Object.entries(fields));
}

/** Independent of the order of the entries. */
const ofMap = (entries: readonly (readonly [string, bigint])[]): bigint =>
  entries.reduce((hash, [key, value]) => hash ^ ofPair(ofText(key), value), 0n);
const ofList = (items: readonly bigint[]): bigint => items.reduce(ofPair, 0n);
const ofPair = (first: bigint, second: bigint): bigint => {
  const bytes = Buffer.allocUnsafe(16);
  bytes.writeBigUInt64LE(first, 0);
  bytes.writeBigUInt64LE(second, 8);
  return ofBytes(bytes);
};
const ofFlag = (flag: boolean): bigint => ofBytes([flag ? 1 : 0]);
const ofText = (text: string): bigint => ofBytes(Buffer.from(text));
const ofInt = (number: number): bigint => {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigInt64LE(BigInt(number));
  return ofBytes(bytes);
};

/** FNV-1 with 64 bits. */
function ofBytes(bytes: Iterable<number>): bigint {
  let hash = OFFSET;
  for (const byte of bytes) hash = BigInt.asUintN(64, hash * PRIME) ^ BigInt(byte);
  return hash;
}
