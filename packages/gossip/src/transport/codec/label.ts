import { LABEL_BYTES_MAX, MessageType } from './message-types';
import { malformed } from './wire-error';

/** `[244][length][label]` at the start of every packet separates pools that share a network and a key. */
export function labelHeader(label: string): Buffer {
  const bytes = Buffer.from(label, 'utf8');
  return bytes.length === 0 ? bytes : Buffer.concat([Buffer.of(MessageType.label, bytes.length), bytes]);
}

export const isLabelValid = (label: string): boolean => Buffer.byteLength(label) <= LABEL_BYTES_MAX;

/** The part of the packet after the label, which must match. */
export function stripLabel(packet: Buffer, label: string): Buffer {
  if (packet[0] !== MessageType.label) {
    if (label !== '') throw malformed('packet has no label');
    return packet;
  }
  const end = 2 + (packet[1] ?? 0);
  if (end === 2 || packet.length < end) throw malformed('label header is truncated');
  if (packet.toString('utf8', 2, end) !== label) throw malformed('packet has the label of another pool');
  return packet.subarray(end);
}

/** Returns the label of a packet, which is '' if it has none. */
export const labelOf = (packet: Buffer): string =>
  packet[0] === MessageType.label ? packet.toString('utf8', 2, 2 + (packet[1] ?? 0)) : '';
