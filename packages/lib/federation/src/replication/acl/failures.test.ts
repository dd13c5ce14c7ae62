import { SimClock } from '@tribune/testkit';
import { Failures } from './failures';

const UNREACHED = 'rpc error getting client: failed to get conn: dial tcp';

test.each([
  [`${UNREACHED} 10.0.0.9:8300: i/o timeout`, 1],
  ['no server of dc1 is known', 1],
  [`${UNREACHED} 10.0.0.8:0->10.0.0.9:8300: connect: connection refused`, 15],
  ['Raft leader not found in server lookup mapping', 15],
  ['No cluster leader', 15],
])('the failure "%s", followed by timeouts, proves an outage after %d s', (message, seconds) => {
  const clock = new SimClock();
  const failures = new Failures(clock);
  const verdicts = [message, ...Array(20).fill('no response')].map((reason, at) => {
    if (at > 0) clock.advance(1_000);
    return failures.proveOutage(new Error(reason));
  });
  expect(verdicts.indexOf(true)).toBe(seconds);
});
