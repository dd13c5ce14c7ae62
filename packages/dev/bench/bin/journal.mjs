#!/usr/bin/env node
// journal.mjs FOLDER fill COUNT: writes changes of keys, and of some services, to a journal in FOLDER.
// journal.mjs FOLDER read: times lookups. journal.mjs FOLDER remove: times the removal of a hundredth of the changes.
// Needs `npm run build`. The pauses are those of the event loop.
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { Metrics, silentLogger, systemClock } from '@tribune/platform';
import { stampCommand } from '@tribune/state-store';
import { Journal, journalDefaults, LevelDatabase } from '../../../lib/journal/dist/index.js';
import { Retention } from '../../../lib/journal/dist/retention/retention.js';
import { percentile } from '../dist/measure.js';

const [folder, task, count = '10000000'] = process.argv.slice(2);
const KEYS = 1_000_000;
const PORTION = 50_000;
const ROUNDS = 200;
const OPTIONS = { ...journalDefaults, bytesMax: 2 ** 45 };
const START_MS = Date.now() - 86_400_000;

const journal = new Journal(OPTIONS, {
  open: () => LevelDatabase.open(folder),
  access: NO_ACCESS_CONTROL,
  clock: systemClock,
  logger: silentLogger,
  metrics: new Metrics(),
});

const value = (version) =>
  Buffer.from(`{"version":${version},"color":"#${(version * 7919).toString(16)}"}`.padEnd(128, '.'));
const keyOf = (number) => `app/team-${number % 100}/service-${number % 10_000}/setting-${number}`;
const NOTHING = new Uint8Array(0);
const AUTHORS = Array.from({ length: 50 }, (_, i) => ({
  accessor: `6f1d0b1e-0000-4000-8000-${String(i).padStart(12, '0')}`,
  description: `deployer of team ${i}`,
  node: `server-${i % 3}`,
  address: `10.0.0.${i}`,
}));

function kvChange(revision) {
  // Multiplied by a prime, so that neighbours are not written one after another.
  const number = (revision * 7_368_787) % KEYS;
  const version = Math.floor(revision / KEYS);
  const entry = (at, index) => ({
    key: keyOf(number),
    value: value(at),
    flags: 0n,
    lockIndex: 0,
    session: '',
    createIndex: 1,
    modifyIndex: index,
  });
  return {
    table: 'kv',
    op: 'put',
    row: entry(version, revision),
    before: version > 0 ? entry(version - 1, revision - KEYS) : undefined,
  };
}

function checkChange(revision) {
  const number = revision % 2_000;
  const check = (status) => ({
    node: `node-${number % 500}`,
    checkId: `service:web-${number}`,
    name: 'alive',
    status,
    notes: '',
    output: `HTTP GET: ${status}`,
    serviceId: `web-${number}`,
    serviceName: `web-${number % 100}`,
    serviceTags: [],
    type: 'http',
    interval: '10s',
    timeout: '',
    exposedPort: 0,
    definition: {},
    createIndex: 1,
    modifyIndex: revision,
  });
  return { table: 'checks', op: 'put', row: check('critical'), before: check('passing') };
}

async function fill(total) {
  for (let revision = 1; revision <= total; revision++) {
    const deltas = [revision % 100 === 0 ? checkChange(revision) : kvChange(revision)];
    const author = AUTHORS[revision % AUTHORS.length];
    const timeMs = START_MS + Math.floor((revision / total) * 86_000_000);
    const stamp = stampCommand(NOTHING, { timeMs, author, message: '' });
    journal.add({ revision, deltas, stamp, appliedMs: timeMs, bytes: 500 });
    if (revision % PORTION === 0) await journal.synced();
    if (revision % 1_000_000 === 0) console.log(revision, new Date().toISOString());
  }
}

async function timed(name, query) {
  const took = [];
  let entries = 0;
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  for (let round = 0; round < ROUNDS; round++) {
    const beganMs = performance.now();
    const page = await journal.read({ order: 'newestFirst', limit: 50, ...query(round) });
    took.push(performance.now() - beganMs);
    entries += page.entries.length;
  }
  delay.disable();
  const shown = (ms) => ms.toFixed(2).padStart(8);
  console.log(
    name.padEnd(46),
    shown(percentile(took, 50)),
    shown(percentile(took, 99)),
    shown(delay.max / 1e6 - 1),
    String(Math.round(entries / ROUNDS)).padStart(6),
  );
}

const any = (round, below) => (round * 104_729) % below;

async function read() {
  const spanMs = 86_000_000;
  console.log(''.padEnd(46), '  p50 ms', '  p99 ms', 'pause ms', ' found');
  await timed('versions of a key', (i) => ({ subject: { of: 'key', name: keyOf(any(i, KEYS)) } }));
  await timed('a key at a time', (i) => ({
    subject: { of: 'key', name: keyOf(any(i, KEYS)) },
    untilMs: START_MS + any(i, spanMs),
    limit: 1,
  }));
  await timed('checks of a service', (i) => ({ subject: { of: 'service', name: `web-${i % 100}` } }));
  await timed('everything on a node', (i) => ({ subject: { of: 'node', name: `node-${i % 500}` } }));
  await timed('the newest changes', () => ({}));
  await timed('changes after a time', (i) => ({ sinceMs: START_MS + any(i, spanMs), order: 'oldestFirst' }));
  await timed('changes of one author', (i) => ({ author: AUTHORS[i % 50].accessor }));
  await timed('changes of checks and nodes', () => ({ kinds: ['check', 'node'] }));
  await timed('keys below a prefix, few', (i) => ({
    subject: { of: 'keyPrefix', name: keyOf(any(i, KEYS)).slice(0, -1) },
  }));
  await timed('keys below a prefix, many', (i) => ({ subject: { of: 'keyPrefix', name: `app/team-${i % 100}/` } }));
}

async function remove() {
  const { store } = journal.parts;
  const { bytes } = store.state;
  const ports = { clock: systemClock, logger: silentLogger, metrics: journal.parts.recorder.collaborators.metrics };
  const retention = new Retention(store, { retentionMs: 1e15, bytesMax: bytes * 0.99 }, ports);
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  const beganMs = performance.now();
  await retention.apply();
  delay.disable();
  const seconds = (performance.now() - beganMs) / 1000;
  console.log(
    `removed ${((bytes - store.state.bytes) / 2 ** 20).toFixed(0)} MiB in ${seconds.toFixed(1)} s; longest pause ${(delay.max / 1e6 - 1).toFixed(1)} ms, p99.9 ${(delay.percentile(99.9) / 1e6 - 1).toFixed(1)} ms`,
  );
}

await journal.start();
if (task === 'fill') await fill(Number(count));
if (task === 'read') await read();
if (task === 'remove') await remove();
await journal.stop();
