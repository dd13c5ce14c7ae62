import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The version of this product. `npm run release` changes it. */
export const TRIBUNE_VERSION = (require('../../package.json') as { readonly version: string }).version;

/**
 * The Consul release that this product is compatible with. Everything that states a Consul version reads it from here:
 * the `version` command, `/v1/agent/self`, `/v1/agent/version`, the gossip tag `build` and the node metadata
 * `consul-version`. Clients and test helpers choose by it which features they use.
 */
export const CONSUL_VERSION = '2.1.0';

export interface Build {
  /** The version of a release, or that of the last release followed by `+` and the commit. */
  readonly version: string;
  /** The Git commit; `+CHANGES` follows when there were others. Empty if unknown. */
  readonly revision: string;
  /** When that commit was made, in RFC 3339. */
  readonly date: string;
}

/** As in Consul, the date of an unknown build is one that nobody takes for real. */
const UNKNOWN: Build = { version: TRIBUNE_VERSION, revision: '', date: '1970-01-01T00:00:01Z' };

/** From `build.json`, which `npm run build` puts beside the bundle. Packages that run without the bundle have none. */
export const BUILD: Build = readBuild(join(__dirname, 'build.json'));

function readBuild(path: string): Build {
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Build) : UNKNOWN;
}
