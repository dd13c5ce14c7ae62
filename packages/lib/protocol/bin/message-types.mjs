#!/usr/bin/env node
// `npm run build` runs this when `proto/` has changed: it writes the types of all messages to `messages/`.
import { execFileSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const contracts = fileURLToPath(new URL('../../../../proto', import.meta.url));
const output = fileURLToPath(new URL('../messages', import.meta.url));
const generator = createRequire(import.meta.url).resolve('@grpc/proto-loader/build/bin/proto-loader-gen-types.js');

const decoding = ['--longs=String', '--enums=String', '--defaults', '--oneofs'];
const printing = ['--includeComments', '--grpcLib=@grpc/grpc-js', '--targetFileExtension=.d.ts', `--outDir=${output}`];
const files = readdirSync(contracts, { recursive: true }).filter((path) => path.endsWith('.proto'));

rmSync(output, { recursive: true, force: true });
const words = [
  generator,
  ...decoding,
  '--includeDirs=.',
  ...printing,
  ...files.sort((a, b) => a.localeCompare(b, 'en')),
];
execFileSync(process.execPath, words, { cwd: contracts, stdio: 'inherit' });
