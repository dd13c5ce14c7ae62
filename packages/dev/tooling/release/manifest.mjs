import semver from 'semver';

const VERSION = /(?<="version": ")[^"]*/;
const RANGE_OF_CLIENT = /(?<="@tribune\/client": ")\^[^"]*/;

/** Returns a `package.json` with this version. A peer range only grows, so that applications can upgrade one library at a time. */
export function versionedManifest(manifest, version) {
  const widened = (range) => (semver.satisfies(version, range) ? range : `${range} || ^${version}`);
  return manifest.replace(VERSION, version).replace(RANGE_OF_CLIENT, widened);
}
