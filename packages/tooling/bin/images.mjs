#!/usr/bin/env node
// `npm run images`: builds the container images with docker or podman, tagged with the version and `latest`.
// `npm run images -- dns-gateway gossip` builds only these.
import { execFileSync } from 'node:child_process';
import { buildInfo } from '../bundle/build-info.mjs';
import { COMPONENTS, engine } from '../containers/engine.mjs';
import { root, setUpAgent } from './setup.mjs';

const IMAGES = ['agent', ...COMPONENTS];

function chosen(names) {
  const unknown = names.filter((name) => !IMAGES.includes(name));
  if (unknown.length === 0) return names.length > 0 ? names : IMAGES;
  console.error(`There is no image ${unknown.join(', ')}; the images are ${IMAGES.join(', ')}.`);
  process.exit(1);
}

const names = chosen(process.argv.slice(2));
const program = engine();
await setUpAgent();
const { version, revision, date } = buildInfo();
const labels = { VERSION: version, REVISION: revision, CREATED: date };
// Without Debian's servers: `TOOLS= npm run images`.
if (process.env.TOOLS !== undefined) labels.TOOLS = process.env.TOOLS;
const settings = Object.entries(labels).flatMap(([name, value]) => ['--build-arg', `${name}=${value}`]);
for (const name of names) {
  const tags = [version, 'latest'].flatMap((tag) => ['--tag', `tribune/${name}:${tag}`]);
  console.error(`Building tribune/${name}:${version}...`);
  execFileSync(
    program,
    ['build', '--quiet', '--file', 'deploy/Dockerfile', '--target', name, ...settings, ...tags, '.'],
    {
      cwd: root,
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  );
}
