import { status } from '@grpc/grpc-js';
import { seededRandom } from '@tribune/platform';
import { framed, MessageFrames } from './message-frames';

it('finds the same messages wherever the chunks end', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const random = seededRandom(seed);
    const messages = Array.from({ length: 12 }, (_, i) => Buffer.alloc(random.integer(3) * random.integer(20), i));
    const bytes = Buffer.concat(messages.map(framed));
    const found: Buffer[] = [];
    const frames = new MessageFrames(38, (message) => found.push(message));
    for (let at = 0; at < bytes.length;) frames.add(bytes.subarray(at, (at += random.integer(2 + (seed % 40)))));
    expect({ seed, found }).toEqual({ seed, found: messages });
  }
});

it.each([
  ['too long, before it has arrived', [0, 0, 0, 0, 11], status.RESOURCE_EXHAUSTED],
  ['compressed', [1, 0, 0, 0, 1, 7], status.INTERNAL],
])('refuses a message that is %s', (_, bytes, code) => {
  expect(() => new MessageFrames(10, () => undefined).add(Buffer.from(bytes))).toThrow(
    expect.objectContaining({ detail: { code: 'RPC_FAILED', status: code } }),
  );
});
