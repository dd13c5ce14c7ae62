import { MsgpackWriter } from '@tribune/formats/msgpack';
import { declareSize } from '@tribune/platform';
import type { PushedState, StateExchange } from '../../core/messages';
import type { Keyring } from '../keyring/keyring';
import { addressBytes } from './address';
import { Fields, UINT32_MAX } from './fields';
import { compressSteps, decompressSteps } from './lzw';
import { decodeEndpoint, decodeMeta, nodeName } from './message-codec';
import { DECOMPRESSED_BYTES_MAX, MessageType, STATE_NAMES, STREAM_BYTES_MAX, STREAM_NODES_MAX } from './message-types';
import { valueAt, ValueReader } from './value-reader';
import { compressedBytes } from './packet-codec';
import { decrypt, encrypt, ENCRYPTION_OVERHEAD_BYTES } from './encryption';
import { malformed, overLimit } from './wire-error';

const ENCRYPT_HEADER_BYTES = 5;
/** Smaller data is not compressed. */
const COMPRESS_FROM_BYTES = 4096;
/** Members decoded per turn of the event loop: about 2 ms. */
export const STATES_PER_TURN = declareSize({ name: 'gossip.statesPerTurn', default: 500, min: 2 });

export interface StreamSecurity {
  readonly label: string;
  readonly keyring: Keyring | undefined;
  readonly verifyIncoming: boolean;
  readonly verifyOutgoing: boolean;
}

/** `[10][length 4][encrypted]`, with header and label authenticated; or the plain body. Without the label header. */
export function encryptStream(body: Buffer, { keyring, verifyOutgoing, label }: StreamSecurity): Buffer {
  if (!keyring || !verifyOutgoing) return body;
  const head = Buffer.alloc(ENCRYPT_HEADER_BYTES);
  head[0] = MessageType.encrypt;
  head.writeUInt32BE(body.length + ENCRYPTION_OVERHEAD_BYTES, 1);
  return Buffer.concat([head, encrypt(keyring.primary, body, Buffer.concat([head, Buffer.from(label)]))]);
}

/** The decrypted, decompressed message in the complete bytes of a stream (without label), in several turns. */
export function* decryptStreamMessage(bytes: Buffer, security: StreamSecurity): Generator<void, Buffer> {
  const plain = decryptStream(bytes, security);
  if (plain[0] !== MessageType.compress) return plain;
  const message = yield* decompressSteps(compressedBytes(plain), DECOMPRESSED_BYTES_MAX);
  if (message.length === 0) throw malformed('decompressed message is empty');
  return message;
}

function decryptStream(bytes: Buffer, { keyring, verifyIncoming, label }: StreamSecurity): Buffer {
  const isEncrypted = bytes[0] === MessageType.encrypt;
  if (isEncrypted && !keyring) throw malformed('remote state is encrypted and encryption is not configured');
  if (!isEncrypted && keyring && verifyIncoming) {
    throw malformed('encryption is configured but remote state is not encrypted');
  }
  if (!isEncrypted || !keyring) return bytes;
  const authenticated = Buffer.concat([bytes.subarray(0, ENCRYPT_HEADER_BYTES), Buffer.from(label)]);
  const plain = decrypt(keyring.keys, bytes.subarray(ENCRYPT_HEADER_BYTES), authenticated);
  if (plain.length === 0) throw malformed('encrypted message in the stream is empty');
  return plain;
}

/** `[6]{Nodes, UserStateLen, Join}{state}…user state`, in turns of {@link STATES_PER_TURN} members. */
export function* encodeExchange({ join, states, userState }: StateExchange): Generator<void, Buffer> {
  const out = new MsgpackWriter().byte(MessageType.pushPull).map(3);
  out.raw('Nodes').integer(states.length).raw('UserStateLen').integer(userState.length).raw('Join').flag(join);
  for (let i = 0; i < states.length; i++) {
    writeState(out, states[i]!);
    if (i % STATES_PER_TURN.value === STATES_PER_TURN.value - 1) yield;
  }
  const body = out.verbatim(userState).finish();
  return body.length < COMPRESS_FROM_BYTES ? body : yield* compressed(body);
}

function writeState(out: MsgpackWriter, state: PushedState): void {
  out.map(7).raw('Name').raw(state.name).raw('Addr').raw(addressBytes(state.host)).raw('Port').integer(state.port);
  out.raw('Meta').raw(state.meta).raw('Incarnation').integer(state.incarnation);
  out.raw('State').integer(STATE_NAMES.indexOf(state.state)).raw('Vsn').raw(Uint8Array.from(state.versions));
}

function* compressed(body: Buffer): Generator<void, Buffer> {
  const packed = yield* compressSteps(body);
  const result = new MsgpackWriter()
    .byte(MessageType.compress)
    .map(2)
    .raw('Algo')
    .integer(0)
    .raw('Buf')
    .raw(packed)
    .finish();
  return result.length < body.length ? result : body;
}

/**
 * Decodes an exchange in turns: each `next` reads up to {@link STATES_PER_TURN} members; the last returns the result.
 */
export function* decodeExchange(body: Buffer, defaultPort: number): Generator<void, StateExchange> {
  const reader = new ValueReader(body, 1);
  const header = exchangeHeader(Fields.of(reader.read()));
  const states: PushedState[] = [];
  for (let i = 0; i < header.nodes; i++) {
    states.push(decodeState(Fields.of(reader.read()), defaultPort));
    if (i % STATES_PER_TURN.value === STATES_PER_TURN.value - 1) yield;
  }
  const end = reader.offset + header.userStateBytes;
  if (end > body.length) throw malformed('user state is truncated');
  return { join: header.join, states, userState: body.subarray(reader.offset, end) };
}

function decodeState(fields: Fields, defaultPort: number): PushedState {
  return {
    name: nodeName(fields, 'Name'),
    ...decodeEndpoint(fields, 'Addr', defaultPort),
    meta: decodeMeta(fields),
    incarnation: fields.unsigned('Incarnation', UINT32_MAX),
    state: STATE_NAMES[fields.unsigned('State', STATE_NAMES.length - 1)]!,
    versions: [...fields.bytes('Vsn').subarray(0, 6)],
  };
}

function exchangeHeader(fields: Fields): { nodes: number; userStateBytes: number; join: boolean } {
  const nodes = fields.unsigned('Nodes', UINT32_MAX);
  const userStateBytes = fields.unsigned('UserStateLen', UINT32_MAX);
  if (nodes > STREAM_NODES_MAX) throw overLimit('number of nodes', STREAM_NODES_MAX);
  if (userStateBytes > STREAM_BYTES_MAX) throw overLimit('user state in bytes', STREAM_BYTES_MAX);
  return { nodes, userStateBytes, join: fields.flag('Join') };
}

/** `[8]{UserMsgLen}bytes` */
export function decodeUserStream(body: Buffer): Buffer {
  const reader = new ValueReader(body, 1);
  const length = Fields.of(reader.read()).unsigned('UserMsgLen', UINT32_MAX);
  if (length > STREAM_BYTES_MAX) throw overLimit('user message in bytes', STREAM_BYTES_MAX);
  if (reader.offset + length > body.length) throw malformed('user message is truncated');
  return body.subarray(reader.offset, reader.offset + length);
}

/** `[13]{Error}`: the error of the other member. */
export const encodeStreamError = (reason: string): Buffer =>
  new MsgpackWriter().byte(MessageType.error).map(1).raw('Error').raw(reason).finish();

export const decodeStreamError = (body: Buffer): string => Fields.parse(body, 1).text('Error');

/** An incomplete value is read again when more has arrived, so it must be cheap. Real ones have fewer than 20 members. */
const FRAMED_MEMBERS_MAX = 256;

/**
 * Detects when a stream message is complete. Plain streams have no length prefix and the connection stays open, so the
 * structure itself must be parsed.
 */
export class StreamFraming {
  private valuesLeft = 1;
  private tailBytes = 0;
  private hasHeader = false;
  private at = 1;

  /** Total length of the message, or undefined when more is needed. `bytes` starts at the type byte. */
  complete(bytes: Buffer): number | undefined {
    const type = bytes[0];
    if (type === undefined) return undefined;
    if (type === MessageType.encrypt) return this.encrypted(bytes);
    if (!STREAM_TYPES.has(type)) throw malformed(`message type ${type} is not allowed on a stream`);
    while (this.valuesLeft > 0) {
      const read = valueAt(bytes, this.at, FRAMED_MEMBERS_MAX);
      if (!read) return undefined;
      this.at = read.end;
      this.valuesLeft -= 1;
      if (!this.hasHeader) this.readHeader(type, bytes);
    }
    const end = this.at + this.tailBytes;
    return bytes.length >= end ? end : undefined;
  }

  private encrypted(bytes: Buffer): number | undefined {
    if (bytes.length < ENCRYPT_HEADER_BYTES) return undefined;
    const length = bytes.readUInt32BE(1);
    if (length > STREAM_BYTES_MAX) throw overLimit('remote state in bytes', STREAM_BYTES_MAX);
    const end = ENCRYPT_HEADER_BYTES + length;
    return bytes.length >= end ? end : undefined;
  }

  private readHeader(type: number, bytes: Buffer): void {
    this.hasHeader = true;
    if (type === MessageType.pushPull) {
      const { nodes, userStateBytes } = exchangeHeader(Fields.parse(bytes, 1));
      this.valuesLeft = nodes;
      this.tailBytes = userStateBytes;
    } else if (type === MessageType.user) {
      this.tailBytes = Fields.parse(bytes, 1).unsigned('UserMsgLen', STREAM_BYTES_MAX);
    }
  }
}

const STREAM_TYPES: ReadonlySet<number> = new Set([
  MessageType.ping,
  MessageType.ack,
  MessageType.pushPull,
  MessageType.user,
  MessageType.compress,
  MessageType.error,
]);
