// The software bill of materials of all packages, in the format CycloneDX: what the bundler has put into them, and the runtime.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';
import { NODE } from '../install/shipped-node.mjs';
import { bundledPackages } from './program.mjs';

const manifestIn = (directory) => JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));

/** The font is copied into the web UI's sources, so no package lists it. */
const FONT = { type: 'file', name: 'Inter', licenses: [{ expression: 'OFL-1.1' }] };

/** Vite lists the packages of the web UI with their licences. */
function packagesOfUi() {
  const list = readFileSync(join(root, 'dist/ui/licences.txt'), 'utf8');
  const headings = list.matchAll(/^## (\S+) - (\S+)(?: \((.+)\))?$/gm);
  return Array.from(headings, ([, name, version, license]) => ({ name, version, license }));
}

function library({ name, version, license }) {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  return { type: 'library', name, version, purl, licenses: license ? [{ expression: license }] : [] };
}

export function sbom({ version, fullVersion, date }) {
  const libraries = [...bundledPackages().map(manifestIn), ...packagesOfUi()].map(library);
  const unique = [...new Map(libraries.map((one) => [one.purl, one])).values()];
  const node = {
    type: 'platform',
    name: 'node',
    version: NODE.version,
    purl: `pkg:generic/node@${NODE.version}`,
    cpe: `cpe:2.3:a:nodejs:node.js:${NODE.version}:*:*:*:*:*:*:*`,
    licenses: [{ expression: 'MIT' }],
  };
  const product = {
    type: 'application',
    name: 'tribune',
    version: fullVersion,
    licenses: [{ expression: 'Apache-2.0' }],
  };
  const document = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: { timestamp: date, component: product },
    components: [node, FONT, ...unique.sort((a, b) => (a.purl < b.purl ? -1 : 1))],
  };
  return { name: `tribune-${version}.cdx.json`, content: Buffer.from(`${JSON.stringify(document, null, 2)}\n`) };
}
