#!/usr/bin/env node
// `npm run docs` builds the site from docs/ into packages/dev/manual/dist/site, and serves it on this machine.
// `-- --build` only builds it, and `-- --port 8000` selects the port.
import { cpSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { install, root } from '../../tooling/bin/installation.mjs';
import { DOCS, linksOf, sections } from '../site/pages.mjs';
import { writeRedirects } from '../site/redirects.mjs';

const MANUAL = join(root, 'packages/dev/manual');
const { values } = parseArgs({ options: { build: { type: 'boolean' }, port: { type: 'string', default: '4173' } } });

function copyPages() {
  const pages = join(MANUAL, 'dist/pages');
  rmSync(pages, { recursive: true, force: true });
  cpSync(join(DOCS, 'README.md'), join(pages, 'index.md'));
  for (const page of sections().flatMap(linksOf)) cpSync(join(DOCS, page), join(pages, page));
}

async function serve(port) {
  const { default: sirv } = await import('sirv');
  const server = createServer(sirv(join(MANUAL, 'dist/site'), { dev: true }));
  server.once('error', (error) => {
    console.error(`The site is built, but cannot be served: ${error.message}. Choose another port with -- --port.`);
    process.exit(1);
  });
  server.listen(port, '127.0.0.1', () => console.log(`The manual is at http://127.0.0.1:${server.address().port}/`));
}

install('all');
copyPages();
const { build } = await import('vitepress');
await build(join(MANUAL, 'site'));
writeRedirects(join(MANUAL, 'dist/site'));
if (values.build) console.log('Built: packages/dev/manual/dist/site');
else await serve(Number(values.port));
