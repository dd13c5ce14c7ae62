import { packetsOf } from './sinks';

test('packets hold whole lines and at most 1400 bytes', () => {
  const lines = Array.from({ length: 300 }, (_, index) => `consul.metric_${index}:1|c\n`);
  const packets = packetsOf([...lines, `${'x'.repeat(1_500)}\n`]);
  expect(packets.map(String).join('')).toBe(lines.join(''));
  expect(Math.max(...packets.map((packet) => packet.length))).toBeLessThanOrEqual(1_400);
  expect(packets.every((packet) => String(packet).endsWith('\n'))).toBe(true);
  expect(packetsOf([])).toEqual([]);
});
