#!/usr/bin/env node
// Checks the types of the three services, and makes one file of each in `dist`.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = dirname(fileURLToPath(import.meta.url));
const require = createRequire(join(folder, '../../../packages/dev/tooling/package.json'));
const compiler = require.resolve('typescript/package.json').replace('package.json', 'bin/tsc');

/** Parts of Nest that it loads only where they are installed. */
const ABSENT = [
  '@nestjs/websockets',
  'class-transformer',
  'class-validator',
  '@fastify/*',
  'amqplib',
  'amqp-connection-manager',
];
const BROKERS = ['ioredis', 'kafkajs', 'mqtt', 'nats', '@nats-io/*'];

/** Nest loads gRPC through `createRequire`, which a bundler cannot follow. */
const plainRequire = {
  name: 'plain-require',
  setup: (build) =>
    build.onLoad({ filter: /@nestjs[\\/]microservices[\\/].*-grpc\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8')
        .replaceAll('createRequire(import.meta.url)', 'require')
        .replaceAll('require(protoLoader)', "require('@grpc/proto-loader')"),
    })),
};

execFileSync(process.execPath, [compiler, '--project', folder], { stdio: 'inherit' });
await require('esbuild').build({
  absWorkingDir: folder,
  entryPoints: ['src/shop.ts', 'src/catalog.ts', 'src/stock.ts'],
  outdir: 'dist',
  bundle: true,
  platform: 'node',
  target: 'node26',
  conditions: ['@tribune/source'],
  keepNames: true,
  external: [...ABSENT, ...BROKERS],
  plugins: [plainRequire],
  logLevel: 'warning',
});
cpSync(join(folder, 'src/stock.proto'), join(folder, 'dist/stock.proto'));
