import { DEFAULT_NAME, inPartition, type LocalName, type StoredName, type Tenant } from '@tribune/tenancy';

/** Where a change comes from, as the agent that takes the request knows it. The leader adds who the token belongs to. */
export interface Origin {
  /** The agent that took the request. */
  readonly node: LocalName;
  /** IP address of the client, `unix` for a Unix socket; '' if the agent itself makes the change. */
  readonly address: string;
  /** The reason that the user gave; '' for none. */
  readonly message: string;
}

/** From whom a request comes: the agent that took it, and the address of its client. */
export interface Sender extends Pick<Origin, 'node' | 'address'> {
  /** The partition of that agent, which only the calls of xDS name. @default default */
  readonly partition?: string;
  /** That agent's default for the calls that no intention matches. Only the calls of xDS name it. */
  readonly defaultIntention?: 'allow' | 'deny' | undefined;
  /** The `kv_max_value_size` of that agent, if it has forwarded the request. */
  readonly valueBytesMax?: number;
  /** Its `txn_max_req_len`. */
  readonly txnMaxReqLen?: number;
  /** Its `disable_kv_key_validation`. */
  readonly allowsAnyKey?: boolean;
  /** That agent has verified the token of a DNS query, for a gateway that has no tokens. */
  readonly hasKnownToken?: boolean;
  /** A component of this agent calls from another process, and counts for no client's limit. */
  readonly isComponent?: boolean;
  /** The gRPC call that is being served. */
  readonly call?: ServedCall | undefined;
}

/** Tells when the client of a call has left, or its deadline has passed. */
export interface ServedCall {
  readonly cancelled: boolean;
  once(event: 'cancelled', listener: () => void): unknown;
  off(event: 'cancelled', listener: () => void): unknown;
}

/** Returns the stored name of the node of a sender's agent. */
export const senderNode = ({ node, partition = DEFAULT_NAME }: Sender): StoredName => inPartition(partition, node);

/** What a client can say about a change. */
export interface Reasoned {
  /** The reason for the change, for its history: at most 512 bytes. */
  readonly message?: string;
}

/** Bytes of a message in UTF-8. */
export const MESSAGE_BYTES_MAX = 512;
const NAME_LENGTH_MAX = 512;
const CONTROLS = /\p{Cc}/u;
/** Could change what a terminal or a page shows. */
const DECEIVING = /[\p{Cc}\p{Bidi_Control}]/u;

/** A change that no client has asked for, such as the new status of a check. */
export const ownChange = (node: LocalName, message = ''): Origin => ({ node, address: '', message });

/** `problem` is a sentence without its subject. */
export type ReadMessage = { readonly message: string } | { readonly problem: string };

/** The reason that a user gives for a change, on one line, or why it is refused. */
export function readMessage(given: string): ReadMessage {
  if (given === '') return { message: '' };
  const bytes = Buffer.from(given);
  if (bytes.length > MESSAGE_BYTES_MAX)
    return { problem: `has ${bytes.length} bytes, at most ${MESSAGE_BYTES_MAX} are allowed` };
  // This character stands in the place of what could not be decoded or encoded.
  if (bytes.includes('\ufffd')) return { problem: 'is not valid UTF-8' };
  const message = given.replace(/\s+/g, ' ').trim();
  return DECEIVING.test(message) ? { problem: 'contains control characters' } : { message };
}

/** Why a server does not accept what another process says about the origin of a change. */
export function originProblem({ node, address, message }: Origin): string | undefined {
  if (node.length + address.length > NAME_LENGTH_MAX) return 'node and address of the origin are too long';
  if (CONTROLS.test(node + address)) return 'node or address of the origin contains control characters';
  const read = readMessage(message);
  if ('problem' in read) return `message ${read.problem}`;
  return CONTROLS.test(message) ? 'message has more than one line' : undefined;
}

/** From whom a call comes. */
export interface CallSender {
  /** The IP address of the other side; `unix` for a Unix socket. */
  readonly address: string;
  /** For whom the other side calls, as it says. Only agents can be believed. */
  readonly relayed?: Sender;
  /** This process has verified the token of the call. */
  readonly hasKnownToken?: boolean;
  /** The parts of a tenant that the metadata of the call names, which are not validated yet. */
  readonly tenant?: Partial<Tenant>;
  readonly call?: ServedCall;
}
