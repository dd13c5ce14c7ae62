import type { Clock } from '../clock/clock';
import { Metrics } from './metrics';
import { RecentLatency } from './recent-latency';

function recording() {
  const latency = new Metrics().latency('x_seconds', 'x');
  let due: () => void = () => undefined;
  const setTimer: Clock['setTimer'] = (_, callback) => ((due = callback), { cancel: () => undefined });
  const recent = new RecentLatency(latency, { setTimer, monotonicMs: () => 0, wallMs: () => 0 });
  const pass = (seconds: number): void => {
    for (let at = 0; at < seconds; at += 5) due();
  };
  return { latency, recent, pass };
}

test('quantiles are those that Prometheus computes from the buckets', () => {
  const { latency, recent } = recording();
  recent.start();
  expect(recent.quantile(0.99)).toBeUndefined();
  for (let at = 0; at < 90; at++) latency.observe(0.0007);
  for (let at = 0; at < 10; at++) latency.observe(0.02);
  expect(recent.quantile(0.5)).toBeCloseTo(0.0005 + (0.0005 * 50) / 90);
  expect(recent.quantile(0.99)).toBeCloseTo(0.01 + 0.015 * 0.9);
});

test('above the last bucket there is only its limit', () => {
  const { latency, recent } = recording();
  recent.start();
  latency.observe(60);
  expect(recent.quantile(0.99)).toBe(10);
});

test('what was before the last minute does not count', () => {
  const { latency, recent, pass } = recording();
  latency.observe(5);
  recent.start();
  latency.observe(5);
  pass(55);
  latency.observe(0.0007);
  expect(recent.quantile(0.99)).toBeGreaterThan(1);
  pass(5);
  expect(recent.quantile(0.99)).toBeLessThan(0.001);
  pass(60);
  expect(recent.quantile(0.99)).toBeUndefined();
});
