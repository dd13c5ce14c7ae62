import { DISCOVERY_SERVICE, loadService } from '@tribune/protocol';
import { KINDS } from '../delta/messages';
import { responseBytes, responseToWire } from './wire';

const resource = (version: string, length: number) => ({ version, bytes: Buffer.alloc(length, 7), parts: [] });

test.each(KINDS)('a response with %s has the bytes that the generated codec writes', (kind) => {
  const { responseSerialize } = loadService(DISCOVERY_SERVICE).definition['DeltaAggregatedResources']!;
  const changed = new Map([
    ['wéb', resource('1', 3)],
    ['db', resource('2', 70_000)],
  ]);
  for (const response of [
    { kind, nonce: '00000001', changed, removed: ['gone', 'also gone'] },
    { kind, nonce: '00000002', changed: new Map(), removed: [] },
  ])
    expect(Buffer.from(responseBytes(response))).toEqual(responseSerialize(responseToWire(response)));
});
