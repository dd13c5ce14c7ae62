import type { ServerResponse } from 'node:http';
import { createGunzip, gunzipSync } from 'node:zlib';
import { EventOutput } from './event-output';

/** Takes what is written, without the chunked encoding. */
function responseTo(sent: Buffer[]): ServerResponse {
  const take = (bytes: Buffer | string): boolean => sent.push(Buffer.from(bytes)) > 0;
  return { socket: undefined, chunkedEncoding: false, write: take, end: take } as unknown as ServerResponse;
}

const EVENTS = ['event: a\n\n', `data: ${'ünïcode '.repeat(20_000)}\n\n`, ':\n\n', ':\n\n'];

test('a compressed stream is one valid gzip file', () => {
  const sent: Buffer[] = [];
  const output = new EventOutput(responseTo(sent), true);
  for (const event of EVENTS) output.write(event);
  output.end('event: end\n\n');
  const bytes = Buffer.concat(sent);
  // Checks the length and checksum at the end.
  expect(gunzipSync(bytes).toString()).toBe(`${EVENTS.join('')}event: end\n\n`);
  expect(bytes.length).toBeLessThan(3_000);
});

test('the client can read each event before the next one is there', async () => {
  const sent: Buffer[] = [];
  const output = new EventOutput(responseTo(sent), true);
  const client = createGunzip();
  let text = '';
  client.on('data', (bytes: Buffer) => (text += bytes.toString('latin1')));
  for (const event of ['event: one\n\n', `data: ${'x'.repeat(5_000)}\n\n`]) {
    output.write(event);
    await new Promise<void>((resolve) => client.write(Buffer.concat(sent.splice(0)), () => setImmediate(resolve)));
    expect(text.endsWith(event)).toBe(true);
  }
  client.destroy();
});

test('without compression, events are sent as they are', () => {
  const sent: Buffer[] = [];
  const output = new EventOutput(responseTo(sent), false);
  for (const event of EVENTS) output.write(event);
  output.end('end');
  expect(Buffer.concat(sent).toString()).toBe(`${EVENTS.join('')}end`);
});
