import { status } from '@grpc/grpc-js';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { refusalLogOf } from './refusal-log';

function refusals() {
  const [logger, clock] = [new RecordingLogger(), new SimClock()];
  const refuse = (count: number, code: status, reason: string) => {
    for (let i = 0; i < count; i++) refusalLogOf({ logger, clock }).add(code, 'refused', { reason });
  };
  return { logger, clock, refuse };
}

test('an outage gets ten lines and a summary every ten seconds', () => {
  const { logger, clock, refuse } = refusals();
  for (const round of [1, 2]) {
    refuse(5_000, status.UNAVAILABLE, 'No cluster leader');
    clock.advance(10_000);
    expect(logger.records).toHaveLength(11 * round);
    expect(logger.records.at(-1)!.fields).toEqual({ count: 4_990, lastReason: 'No cluster leader' });
  }
});

test('a few refusals need no summary', () => {
  const { logger, clock, refuse } = refusals();
  refuse(10, status.RESOURCE_EXHAUSTED, 'too many');
  clock.advance(10_000);
  expect(logger.messages('warn')).toEqual(Array(10).fill('refused'));
});

test('a proxy without permission is logged during an outage, too', () => {
  const { logger, refuse } = refusals();
  refuse(100, status.UNAVAILABLE, 'No cluster leader');
  refuse(1, status.PERMISSION_DENIED, 'Permission denied');
  expect(logger.records.at(-1)!.fields).toEqual({ reason: 'Permission denied' });
});
