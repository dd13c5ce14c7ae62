/**
 * These simulations, fuzzers and property tests each take over a second of CPU time, so `npm run test:unit` leaves them to
 * `npm test`. The list keeps that command below a minute on two cores.
 */
const SLOW = [
  'consul-data/src/archive/snapshot-archive.test.ts',
  'dns-gateway/src/wire/response.test.ts',
  'gossip/src/serf/coordinates/vivaldi.test.ts',
  'gossip/test/fuzz.test.ts',
  'journal/src/journal.test.ts',
  'journal/src/search/times.test.ts',
  'raft-core/src/storage/entry-run.test.ts',
  'raft-core/test/elections.test.ts',
  'raft-core/test/quiet-cluster.test.ts',
  'raft-core/test/simulation',
  'simulator/',
  'state-store/src/encoding/codec.test.ts',
  'state-store/src/encoding/kv-set-codec.test.ts',
  'state-store/src/protection/mass-failure.test.ts',
  'state-store/src/snapshot/snapshot.test.ts',
  'state-store/src/tables/tables.test.ts',
  'state-store/src/view/replica.test.ts',
  'state-store/src/view/wait-index.test.ts',
  'xds/test/incremental.test.ts',
];

/** These tests start worker threads, which run compiled files. */
const NEED_A_BUILD = ['raft-core/src/server/key-rules/key-rules.test.ts'];

/** @param path starts with the directory of the package. */
export const isQuick = (path) =>
  !/\.(int|ui)\.test\.ts$/.test(path) && ![...SLOW, ...NEED_A_BUILD].some((prefix) => path.startsWith(prefix));
