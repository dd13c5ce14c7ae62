// The npm package: everything in it is compiled, so that installing needs neither a network nor a compiler.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';
import { tarball } from './archive.mjs';
import { program, thirdPartyLicences } from './program.mjs';

const PLATFORMS = ['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win32-x64'];

export function npmPackage({ version, epoch }, platforms = PLATFORMS) {
  const { name, description, license } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const manifest = {
    name,
    version,
    description,
    license,
    keywords: ['consul', 'service-discovery', 'health-check', 'dns', 'key-value'],
    bin: { tribune: 'start.js' },
    engines: { node: '>=26' },
    os: ['linux', 'darwin', 'win32'],
    cpu: ['x64', 'arm64'],
  };
  const tree = program(platforms, { musl: true })
    .add('package.json', `${JSON.stringify(manifest, null, 2)}\n`)
    .copy(join(root, 'deploy/packages/npm/start.js'), 'start.js')
    .copy(join(root, 'deploy/packages/README.md'), 'README.md')
    .copy(join(root, 'CHANGELOG.md'), 'CHANGELOG.md')
    .copy(join(root, 'LICENSE'), 'LICENSE')
    .add('THIRD-PARTY-LICENSES', thirdPartyLicences());
  return { name: `${name}-${version}.tgz`, content: tarball(tree, epoch, 'package/') };
}
