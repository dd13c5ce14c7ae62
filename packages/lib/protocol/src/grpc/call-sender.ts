import type { Metadata } from '@grpc/grpc-js';
import { decodedName, isQualified, localName, tenantOf, type Tenant } from '@tribune/tenancy';
import { senderNode, type CallSender, type Sender } from '../api/origin';
import { invalidArgument } from '../api/api-error';
import { PRINTABLE } from './permission';

/** The address of the client and the stored name of its agent's node, with a space between them. Binary, as nodes can have any name. */
export const SENDER_METADATA = 'x-tribune-sender-bin';

const VALUE_LIMIT_METADATA = 'x-tribune-value-limit';
const TXN_LIMIT_METADATA = 'x-tribune-txn-limit';
const ANY_KEY_METADATA = 'x-tribune-any-key';
const KNOWN_TOKEN_METADATA = 'x-tribune-known-token';
const DEFAULT_INTENTION_METADATA = 'x-tribune-default-intention';

const TENANT_METADATA = { partition: 'x-consul-partition', namespace: 'x-consul-namespace' } as const;

type Call = { readonly metadata: Pick<Metadata, 'get'>; getPeer(): string };

export type { CallSender };

export function senderOf(call: Call): CallSender {
  const [given] = call.metadata.get(SENDER_METADATA);
  const address = addressOf(call.getPeer());
  const sender = given === undefined ? { address } : { address, relayed: decoded(given.toString(), call) };
  const [partition = ''] = call.metadata.get(TENANT_METADATA.partition);
  const [namespace = ''] = call.metadata.get(TENANT_METADATA.namespace);
  return partition === '' && namespace === ''
    ? sender
    : { ...sender, tenant: { partition: String(partition), namespace: String(namespace) } };
}

/** Adds the parts of a tenant that are named to the metadata of a call. */
export function withTenant(metadata: Metadata, tenant: Partial<Tenant> | undefined): Metadata {
  for (const part of ['partition', 'namespace'] as const) {
    const name = tenant?.[part];
    if (!name) continue;
    if (!PRINTABLE.test(name)) throw invalidArgument(part, 'must consist of letters, digits and inner hyphens');
    metadata.set(TENANT_METADATA[part], name);
  }
  return metadata;
}

/** Who may call at a listener: only agents can be believed for whom they ask. */
export type Callers = 'applications' | 'agents';

/** For whom a call is made, as this agent can vouch for it. */
export const vouchedSender = ({ address, relayed }: CallSender, nodeName: string, callers: Callers): Sender =>
  callers === 'agents' && relayed ? { ...relayed, node: relayed.node || nodeName } : { node: nodeName, address };

/** Metadata for a call in the name of somebody else. */
export function withSender(metadata: Metadata, sender: Sender | undefined): Metadata {
  if (!sender) return metadata;
  const own = metadata.clone();
  own.set(SENDER_METADATA, Buffer.from(`${sender.address} ${senderNode(sender)}`));
  if (sender.valueBytesMax !== undefined) own.set(VALUE_LIMIT_METADATA, String(sender.valueBytesMax));
  if (sender.txnMaxReqLen) own.set(TXN_LIMIT_METADATA, String(sender.txnMaxReqLen));
  if (sender.allowsAnyKey) own.set(ANY_KEY_METADATA, '1');
  if (sender.hasKnownToken) own.set(KNOWN_TOKEN_METADATA, '1');
  if (sender.defaultIntention === 'deny') own.set(DEFAULT_INTENTION_METADATA, 'deny');
  return own;
}

function decoded(text: string, { metadata }: Call): Sender {
  const end = text.indexOf(' ');
  const [address, node] = [text.slice(0, end), decodedName(text.slice(end + 1))];
  const sender: Sender = {
    address,
    node: localName(node),
    ...(isQualified(node) && { partition: tenantOf(node).partition }),
    ...(metadata.get(ANY_KEY_METADATA).length > 0 && { allowsAnyKey: true }),
    ...(metadata.get(DEFAULT_INTENTION_METADATA)[0] === 'deny' && { defaultIntention: 'deny' }),
  };
  if (metadata.get(KNOWN_TOKEN_METADATA).length > 0) return { ...sender, hasKnownToken: true };
  const valueBytesMax = Number(metadata.get(VALUE_LIMIT_METADATA)[0]);
  const txnMaxReqLen = Number(metadata.get(TXN_LIMIT_METADATA)[0]);
  return { ...sender, ...(valueBytesMax > 0 && { valueBytesMax }), ...(txnMaxReqLen > 0 && { txnMaxReqLen }) };
}

/** `10.0.0.1:5000`, `::1:5000`, `[::1]:5000` or `unix:/path`. */
function addressOf(peer: string): string {
  if (peer.startsWith('unix')) return 'unix';
  return peer
    .replace(/:\d+$/, '')
    .replace(/^\[(.*)\]$/, '$1')
    .replace(/^::ffff:/, '');
}
