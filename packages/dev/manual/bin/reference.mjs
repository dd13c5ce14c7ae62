#!/usr/bin/env node
// `npm run docs:reference` builds Tribune, and writes the generated pages of docs/reference again.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, setUp } from '../../tooling/bin/setup.mjs';

setUp();
const { referencePages } = await import('../dist/reference.js');
for (const [name, text] of Object.entries(await referencePages())) {
  writeFileSync(join(root, 'docs/reference', name), text);
  console.log(`docs/reference/${name}`);
}
