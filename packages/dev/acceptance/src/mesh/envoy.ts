import { TRIBUNE } from '@tribune/testkit';

/** Program from `npm run test:mesh`. */
const ENVOY = process.env.TRIBUNE_ENVOY ?? 'envoy';

/** Starts Envoy for a proxy. It tells about itself at `adminPort`. */
export const envoyCommand = (proxy: readonly string[], adminPort: number): readonly string[] => [
  ...[TRIBUNE, 'connect', 'envoy', ...proxy],
  ...['-envoy-binary', ENVOY, '-admin-bind', `127.0.0.1:${adminPort}`],
  ...['--', '--concurrency', '1', '--log-level', 'warning'],
];
