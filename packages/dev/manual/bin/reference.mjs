#!/usr/bin/env node
// `npm run docs:reference` builds Tribune, and writes the generated pages of docs/reference and the client library's types again.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, setUp } from '../../tooling/bin/setup.mjs';

setUp();
const { referencePages } = await import('../dist/reference.js');
for (const [name, text] of Object.entries(await referencePages())) {
  writeFileSync(join(root, 'docs/reference', name), text);
  console.log(`docs/reference/${name}`);
}
execFileSync(process.execPath, [join(root, 'packages/client/bin/api-types.mjs')], { stdio: 'inherit' });
