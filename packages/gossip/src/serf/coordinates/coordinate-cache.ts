import { MsgpackWriter } from '@tribune/formats/msgpack';
import type { Random } from '@tribune/platform';
import type { Coordinate } from '@tribune/protocol';
import { Vivaldi } from './vivaldi';
import { Fields } from '../../transport/codec/fields';

/**
 * This member's coordinate, updated by answered probes, and the coordinates that other members sent with their acks.
 */
export class CoordinateCache {
  private readonly vivaldi: Vivaldi;
  private readonly others = new Map<string, Coordinate>();

  constructor(
    private readonly self: string,
    random: Random,
  ) {
    this.vivaldi = new Vivaldi(random);
  }

  get resets(): number {
    return this.vivaldi.resets;
  }

  get(node: string): Coordinate | undefined {
    return node === this.self ? this.vivaldi.coordinate : this.others.get(node);
  }

  ackPayload(): Uint8Array {
    return encodeAckPayload(this.vivaldi.coordinate);
  }

  probed(node: string, rttMs: number, payload: Uint8Array): void {
    const coordinate = decodeAckPayload(payload);
    if (coordinate && this.vivaldi.update(node, coordinate, rttMs / 1000)) this.others.set(node, coordinate);
  }

  forget(node: string): void {
    this.vivaldi.forget(node);
    this.others.delete(node);
  }
}

/** Version byte of the ack payload (serf, ping_delegate.go). */
const PING_VERSION = 1;

function encodeAckPayload({ vec, error, adjustment, height }: Coordinate): Buffer {
  const out = new MsgpackWriter().byte(PING_VERSION).map(4).raw('Vec').array(vec.length);
  for (const component of vec) out.float(component);
  return out.raw('Error').float(error).raw('Adjustment').float(adjustment).raw('Height').float(height).finish();
}

/** Undefined for an empty payload, another version or an invalid coordinate. */
export function decodeAckPayload(payload: Uint8Array): Coordinate | undefined {
  const bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.length);
  if (bytes[0] !== PING_VERSION) return undefined;
  try {
    const fields = Fields.parse(bytes, 1);
    const vec = fields.list('Vec');
    if (!vec.every((component) => typeof component === 'number')) return undefined;
    const [error, adjustment, height] = [fields.float('Error'), fields.float('Adjustment'), fields.float('Height')];
    return { vec: vec as number[], error, adjustment, height };
  } catch {
    return undefined;
  }
}
