import { WAIT_MAX_MS } from '@tribune/testkit';

const QUERIES_PER_SECOND = 100;
/** A test ends the load much earlier. */
const LOAD_SECONDS_MAX = 3600;

/** The input and the limits of `dnsperf`. */
export const QUERIES = 'web.service.consul A\nweb.service.consul SRV\n';
export const LOAD_FLAGS: readonly string[] = [
  '-Q',
  QUERIES_PER_SECOND,
  '-l',
  LOAD_SECONDS_MAX,
  '-t',
  WAIT_MAX_MS / 1000,
].map(String);

/** Every query goes to one of the gateways, given as `address@port`, because unbound caches nothing. */
export const unboundConfiguration = (gateways: readonly string[]): string => `
server:
  interface: 0.0.0.0
  access-control: 0.0.0.0/0 allow
  module-config: "iterator"
  cache-max-ttl: 0
  cache-max-negative-ttl: 0
  username: ""
  chroot: ""
  directory: ""
  pidfile: ""
forward-zone:
  name: "consul."
${gateways.map((gateway) => `  forward-addr: ${gateway}`).join('\n')}
`;

export function expectNoFailedQuery(report: string): void {
  expect(report).toMatch(/Queries lost: +0 /);
  expect(report).toMatch(/Response codes: +NOERROR \d+ \(100\.00%\)$/m);
}
