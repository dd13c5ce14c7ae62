#!/usr/bin/env node
// This stands in for `tribune` in tests and benchmarks, and runs a server's components as five programs. The process itself becomes
// `raft-core`. The four others have no data_dir, attach to it, and end with it. Every other command runs as usual.
const { spawn } = require('node:child_process');
const { readFileSync } = require('node:fs');
const { resolve } = require('node:path');

const STATELESS = ['gossip', 'health-runner', 'catalog-api', 'dns-gateway'];
const argv = process.argv.slice(2);
const file = argv.find((word) => word.startsWith('-config-file='))?.split('=')[1];
const settings = argv[0] === 'agent' && file ? JSON.parse(readFileSync(file, 'utf8')) : undefined;

function flagsOf(name) {
  const owner = `unix://${resolve(file, '..', `${process.pid}.sock`)}`;
  const token = name === 'dns-gateway' ? '' : 'the-secret-of-the-components';
  const pieces = `pieces { owner = "${owner}" token = "${token}" dns-gateway { token = "the-secret-of-the-gateways" } }`;
  return [`-pieces=${name}`, '-hcl', name === 'raft-core' ? pieces : `${pieces} data_dir = ""`];
}

function start(name) {
  const child = spawn(process.execPath, [__filename, ...argv, ...flagsOf(name)], { stdio: ['ignore', 1, 2, 'ipc'] });
  child.once('exit', (code) => code && process.exit(code));
  child.unref();
  child.channel.unref();
  return child;
}

if (process.send) {
  process.once('disconnect', () => process.kill(process.pid, 'SIGKILL'));
  process.channel.unref();
} else if (settings && (settings.server || argv.includes('-dev'))) {
  const children = Object.fromEntries(STATELESS.map((name) => [name, start(name)]));
  // With this signal, a test kills `catalog-api` and replaces it.
  process.on('SIGUSR2', () => {
    children['catalog-api'].once('exit', () => (children['catalog-api'] = start('catalog-api'))).kill('SIGKILL');
  });
  process.argv.push(...flagsOf('raft-core'));
}
require(resolve(process.env.TRIBUNE_BUILD ?? resolve(__dirname, '../../../..'), 'packages/cli/bin/tribune.cjs'));
