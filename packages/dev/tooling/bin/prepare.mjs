#!/usr/bin/env node
// npm runs this after `npm install` in a checkout, and before it packs one that another project installs by its git address.
import { basename } from 'node:path';
import { makeBundle } from '../bundle/bundle.mjs';
import { install, linkCommand } from './installation.mjs';

const isPnpm = basename(process.env.npm_execpath ?? '').startsWith('pnpm');

// pnpm runs it, too: for `install`, whose caller builds afterwards, and for a user who has installed the workspace with `pnpm install`.
if (!process.env.TRIBUNE_INSTALLS) {
  if (isPnpm) linkCommand();
  else install('agent');
  await makeBundle();
}
