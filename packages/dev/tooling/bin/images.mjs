#!/usr/bin/env node
// `npm run images`: builds the container images with docker or podman, tagged with the version and `latest`.
// `npm run images -- dns-gateway gossip` builds only these.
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
// It needs the installed packages.
const { addLinuxModules, buildImage } = await import('../containers/images.mjs');
const { version } = buildInfo();
addLinuxModules(root);
for (const name of names) {
  console.error(`Building tribune/${name}:${version}...`);
  buildImage(program, root, name, [`tribune/${name}:${version}`, `tribune/${name}:latest`]);
}
