// The container engine of this machine, and the images that it builds.
import { spawnSync } from 'node:child_process';

/** Each has an image of its own. */
export const COMPONENTS = ['raft-core', 'gossip', 'catalog-api', 'dns-gateway', 'health-runner'];

/** `docker` or `podman`, whichever answers. Ends the process with an error when neither does. */
export function engine() {
  const answers = (program) => spawnSync(program, ['info'], { stdio: 'ignore' }).status === 0;
  const found = ['docker', 'podman'].find(answers);
  if (found) return found;
  console.error(
    'No container engine answers: `docker info` and `podman info` both fail. Install and start one of them.',
  );
  process.exit(1);
}
