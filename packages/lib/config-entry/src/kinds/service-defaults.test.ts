import { accepted, problemOf } from '../testing/problem';
import { serviceDefaults } from './service-defaults';

const withThreshold = (ProtectionThreshold?: unknown): Record<string, unknown> => ({
  ...{ Kind: 'service-defaults', Name: 'web', ProtectionThreshold },
});
const printed = (given: Record<string, unknown>): unknown => {
  const result = accepted(given);
  return typeof result === 'string' ? result : serviceDefaults.type.print(result.entry as never);
};

test("ProtectionThreshold is only there when it is set, so that Consul's clients see no difference", () => {
  expect(printed(withThreshold(0.5))).toMatchObject({ ProtectionThreshold: 0.5 });
  expect(printed(withThreshold('0.25'))).toMatchObject({ ProtectionThreshold: 0.25 });
  for (const none of [0, undefined]) expect(printed(withThreshold(none))).not.toHaveProperty('ProtectionThreshold');
});

const limited = (InstanceLevel: object) => ({ Kind: 'service-defaults', Name: 'web', RateLimits: { InstanceLevel } });

test('limits of requests have the fields of Consul Enterprise, and a dry run', () => {
  const Routes = [{ PathPrefix: '/api', RequestsPerSecond: 5 }];
  expect(printed(limited({ requests_per_second: 10, Routes }))).toMatchObject({
    RateLimits: { InstanceLevel: { RequestsPerSecond: 10, RequestsMaxBurst: 0, Routes: [{ RequestsPerSecond: 5 }] } },
  });
  expect(JSON.stringify(printed(limited({ RequestsPerSecond: 10 })))).not.toContain('DryRun');
  expect(JSON.stringify(printed(limited({ RequestsPerSecond: 10, DryRun: true })))).toContain('"DryRun":true');
});

test.each([
  [{ RequestsMaxBurst: 10 }, 'RateLimits.InstanceLevel: RequestsPerSecond must be at least 1'],
  [
    { RequestsPerSecond: 10, RequestsMaxBurst: 9 },
    'RateLimits.InstanceLevel: RequestsMaxBurst must not be less than RequestsPerSecond',
  ],
  [{ Routes: [{ PathExact: '/a' }] }, 'RateLimits.InstanceLevel.Routes[0]: RequestsPerSecond must be at least 1'],
  [
    { Routes: [{ RequestsPerSecond: 1 }] },
    'RateLimits.InstanceLevel.Routes[0]: exactly one of PathExact, PathPrefix and PathRegex must be set',
  ],
  [
    { Routes: [{ PathPrefix: 'a', RequestsPerSecond: 1 }] },
    "RateLimits.InstanceLevel.Routes[0]: the path must start with '/'",
  ],
])('limits of requests %j are refused', (level, problem) => {
  expect(problemOf(limited(level))).toBe(`1 error occurred:\n\t* ${problem}\n\n`);
});

test.each([-0.1, 1.5, 50])('ProtectionThreshold %s is refused', (threshold) => {
  expect(problemOf(withThreshold(threshold))).toBe(
    `1 error occurred:\n\t* ProtectionThreshold must be between 0 and 1, but is ${threshold}\n\n`,
  );
});
