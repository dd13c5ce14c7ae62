import type { ChainOverrides } from './compile';

const OFFSET = 0xcbf29ce484222325n;
const PRIME = 0x100000001b3n;

/** 64-bit FNV-1. */
function fnv(...parts: readonly Uint8Array[]): bigint {
  let hash = OFFSET;
  for (const byte of Buffer.concat(parts)) hash = BigInt.asUintN(64, hash * PRIME) ^ BigInt(byte);
  return hash;
}

const textHash = (text: string): bigint => fnv(Buffer.from(text));

function numberHash(number: number): bigint {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64LE(BigInt(number));
  return fnv(bytes);
}

function pairHash(name: string, value: bigint): bigint {
  const bytes = Buffer.alloc(16);
  bytes.writeBigUInt64LE(textHash(name));
  bytes.writeBigUInt64LE(value, 8);
  return fnv(bytes);
}

/**
 * The name of the overrides that changed a chain. Proxies and Consul's own client compare it, so it is made like there: by
 * github.com/mitchellh/hashstructure, from the fields of a Go struct without a name.
 */
export function customizationHash({
  meshGatewayMode = '',
  protocol = '',
  connectTimeoutNs = 0,
}: ChainOverrides): string {
  const gateway = textHash('MeshGatewayConfig') ^ pairHash('Mode', textHash(meshGatewayMode));
  const hash =
    textHash('') ^
    pairHash('OverrideMeshGateway', gateway) ^
    pairHash('OverrideProtocol', textHash(protocol)) ^
    pairHash('OverrideConnectTimeout', numberHash(connectTimeoutNs));
  return hash.toString(16).slice(0, 8);
}
