// `npm test` runs the quick tier, `npm run test:full` also the full one, and a long suite the exhaustive one. A file's path says to which it belongs.

/** @typedef {'quick' | 'full' | 'exhaustive'} Tier */

/**
 * The tiers of `npm run test:full`.
 *
 * @type {readonly Tier[]}
 */
export const TIERS = ['quick', 'full'];

/** The tests in these places start clusters of whole agents. */
const SLOW_PLACES = [/^acceptance\/.*\.int\.test\.ts$/, /^simulator\/src\/agents\//];

/** These sweeps, searches and scenarios take minutes of a core each, so with them CI would not end within an hour. */
const EXHAUSTIVE = [
  /^acceptance\/test\/matrix\/(changes|large-values|limits|paths)\.int\./,
  /^simulator\/src\/agents\/(.*simulate-\w+|drills\/drills|former-faults|round\/round|scenarios\/components)\.test\./,
  /^simulator\/src\/agents\/scenarios\/(dns-staleness|grpc-applications|restart-in-outage|two-clusters)\.test\./,
  /^simulator\/src\/agents\/scenarios\/(acl-mode|fair-shares|leased-checks|removals|restore|root-rotation)\.test\./,
  /^simulator\/src\/agents\/scenarios\/(secondaries|stalls|stored-answers)\.test\./,
  /^simulator\/src\/(admission-faults|snapshot-faults|faults\/planted-bugs)\./,
];

const hasMark = (path, mark) => path.includes(`.${mark}.`);

/** @type {(path: string) => boolean} */
export const needsBrowser = (path) => hasMark(path, 'ui');

/**
 * Whether a file checks what the other files of its package and tier have recorded, and so runs after them.
 *
 * @type {(path: string) => boolean}
 */
export const runsLast = (path) => hasMark(path, 'last');

/**
 * @param {string} path of a test file, beginning with the directory of its package
 * @returns {Tier}
 */
export function tierOf(path) {
  if (EXHAUSTIVE.some((place) => place.test(path))) return 'exhaustive';
  const isInSlowPlace = SLOW_PLACES.some((place) => place.test(path));
  return hasMark(path, 'slow') || needsBrowser(path) || (isInSlowPlace && !hasMark(path, 'smoke')) ? 'full' : 'quick';
}

/**
 * Whether `npm run test:unit` runs a file. It builds nothing, and the simulator runs compiled packages.
 *
 * @param {string} path of a test file, beginning with the directory of its package
 * @returns {boolean}
 */
export const isUnitTest = (path) => tierOf(path) === 'quick' && !hasMark(path, 'int') && !path.startsWith('simulator/');
