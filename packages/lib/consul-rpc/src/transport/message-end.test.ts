import { MsgpackWriter } from '@tribune/formats/msgpack';
import { seededRandom } from '@tribune/platform';
import { pack } from '../testing/consul-client';
import { MESSAGE_BYTES_MAX, MessageEnd } from './message-end';

const random = seededRandom(7);

/** Any value, with texts and lists of all sizes. */
function anyValue(depth = 0) {
  const kind = random.integer(depth > 1 ? 6 : 8);
  if (kind === 0) return null;
  if (kind === 1) return random.integer(2) === 0;
  if (kind === 2) return [1, 200, 60_000, 2 ** 31, 2n ** 63n, -5, -70_000][random.integer(7)];
  if (kind === 3) return random.next();
  if (kind < 6) return Buffer.from(random.bytes([0, 5, 40, 300][random.integer(4)]));
  const items = Array.from({ length: [0, 3, 17][random.integer(3)] }, () => anyValue(depth + 1));
  return kind === 6 ? items : Object.fromEntries(items.map((item, at) => [`member ${at}`, item]));
}

function packed(value) {
  const out = new MsgpackWriter();
  pack(value, out);
  return out.finish();
}

test('the end of a message is found, however it is cut', () => {
  for (let round = 0; round < 200; round++) {
    const message = Buffer.concat([packed(anyValue()), packed(anyValue())]);
    const sent = Buffer.concat([message, Buffer.from([0x81, 0xa1])]);
    const end = new MessageEnd(2);
    let at = 0;
    for (;;) {
      const piece = sent.subarray(at, at + 1 + random.integer(sent.length));
      const found = end.find(piece);
      at += found ?? piece.length;
      if (found !== undefined) break;
    }
    expect(at).toBe(message.length);
  }
});

test.each([
  ['a length above the limit', [0xdb, 0xff, 0xff, 0xff, 0xff], `more than ${MESSAGE_BYTES_MAX} bytes`],
  ['too many values', [0xdd, 0xff, 0xff, 0xff, 0xff], 'more than 1000000 values'],
  ['a type of later versions', [0xc1], 'no value starts with the byte 0xc1'],
])('%s is refused at once', (_, bytes, reason) => {
  expect(() => new MessageEnd(1).find(Buffer.from(bytes))).toThrow(reason);
});
