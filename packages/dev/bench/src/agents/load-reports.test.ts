import { readDnsperf, readWrk } from './load-reports';

const wrk = (errors: string): string => `     99%    1.50s \n  1000 requests in 2.00s, 1.00MB read
${errors}\nRequests/sec:    500.00\n`;

test('refused requests and broken connections are not served', () => {
  expect(readWrk(wrk(''))).toEqual({ count: 1_000, rate: 500, failed: 0, p99Ms: 1_500 });
  const errors = '  Socket errors: connect 1, read 2, write 3, timeout 0\n  Non-2xx or 3xx responses: 400';
  expect(readWrk(wrk(errors))).toMatchObject({ count: 600, rate: 300, failed: 406 });
});

test('lost queries and other response codes are not served', () => {
  const output = '  Queries sent:         110\n  Response codes:       SERVFAIL 20 (20.00%), NXDOMAIN 80 (80.00%)\n';
  expect(readDnsperf(output, 'NXDOMAIN', 2)).toEqual({ count: 80, rate: 40, failed: 30 });
  expect(readDnsperf(output, 'NOERROR', 2)).toEqual({ count: 0, rate: 0, failed: 110 });
});
