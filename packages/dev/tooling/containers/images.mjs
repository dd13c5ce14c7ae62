// Builds the container images from a bundle that was made on any system.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildInfo } from '../bundle/build-info.mjs';
import { DownloadError } from '../install/npm.mjs';
import { optionalModules } from '../package/program.mjs';

/** The engine may build for another processor than that of this machine. */
const PLATFORMS = ['linux-x64', 'linux-arm64'];

/**
 * A bundle has the optional native modules only for the machine that has made it, so this adds those for Linux.
 * A download may fail, because the Dockerfile checks that it has the modules that it needs.
 *
 * @param {string} checkout
 */
export function addLinuxModules(checkout) {
  for (const platform of PLATFORMS) {
    try {
      optionalModules(platform).write(join(checkout, 'dist'));
    } catch (error) {
      if (!(error instanceof DownloadError)) throw error;
      console.error(`No images can be built for ${platform}: ${error.message}`);
    }
  }
}

/**
 * @param {string} engine `docker` or `podman`
 * @param {string} checkout
 * @param {string} target a stage of the Dockerfile
 * @param {readonly string[]} tags
 */
export function buildImage(engine, checkout, target, tags) {
  const { version, revision, date } = buildInfo();
  const { TOOLS } = process.env;
  const settings = { VERSION: version, REVISION: revision, CREATED: date, ...(TOOLS !== undefined && { TOOLS }) };
  const options = [
    // Podman's default format has no place for a health check.
    ...(engine === 'podman' ? ['--format', 'docker'] : []),
    ...Object.entries(settings).flatMap(([name, value]) => ['--build-arg', `${name}=${value}`]),
    ...tags.flatMap((tag) => ['--tag', tag]),
  ];
  execFileSync(engine, ['build', '--quiet', '--file', 'deploy/Dockerfile', '--target', target, ...options, '.'], {
    cwd: checkout,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
}
