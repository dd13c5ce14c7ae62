// Every process of the agents loads this file first. It makes their bounds small, and reports their memory on a Unix socket.
const { readdirSync } = require('node:fs');
const { Session } = require('node:inspector');
const { createServer } = require('node:net');
const { basename, join } = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const { writeHeapSnapshot } = require('node:v8');
const { isMainThread } = require('node:worker_threads');
const { Size, SIZE_CHOOSER } = require('@tribune/platform/size');

const MALLINFO = 'arena ordblks smblks hblks hblkhd usmblks fsmblks uordblks fordblks keepcost'.split(' ');

/** These caches are not `BoundedMap`s. Other sizes keep their defaults, because a connection that is often replaced would hide a leak. */
const CACHES = [
  'acl.outdatedAccessors',
  'catalog-api.encodedMemberNames',
  'catalog-api.idleRecentRevisions',
  'catalog-api.recentRevisions',
  'catalog-api.subjectDeltas',
  'raft-core.feedRevisions',
  'raft-core.logCacheBytes',
  'raft-core.missedTopics',
];

// An agent keeps some things up to a count or an age that would take hours to reach. With their smallest sizes, they are full before
// the first measurement, and whatever still grows afterwards has no bound.
const kept = process.env.PROBE_KEEPS?.split(' ') ?? [];
const isLowered = ({ name, changesResults }) => (changesResults || CACHES.includes(name)) && !kept.includes(name);
process[SIZE_CHOOSER] = (size) => new Size(isLowered(size) ? size.min : size.default);

/** Returns the bytes that glibc has handed out. Unlike the resident size, they do not depend on what it keeps for later. */
function allocatedBytes() {
  const koffi = require('../../../../../dist/native/koffi/index.cjs');
  const result = koffi.struct(Object.fromEntries(MALLINFO.map((name) => [name, 'size_t'])));
  const { uordblks, hblkhd } = koffi.load('libc.so.6').func('mallinfo2', result, [])();
  return uordblks + hblkhd;
}

/** @param {string} snapshot the file for the heap snapshot, or `-` for none */
async function measure(snapshot) {
  // Finalizers and another thread free the native parts of what was collected.
  for (let round = 0; round < 3; round++) await sleep(200, globalThis.gc());
  const outside = { nativeBytes: allocatedBytes(), descriptors: readdirSync('/proc/self/fd').length };
  if (snapshot === '-') return { ...outside, heapBytes: process.memoryUsage().heapUsed };
  writeHeapSnapshot(snapshot);
  forgetObjectIds();
  return outside;
}

/** After a snapshot, V8 keeps a table of all objects, which would count as native memory. */
function forgetObjectIds() {
  const session = new Session();
  session.connect();
  session.post('HeapProfiler.disable');
  session.disconnect();
}

if (isMainThread) {
  // The processes that an agent starts inherit its name.
  process.env.PROBED_AGENT ??= /tribune-(\w+)-\w+.agent\.json/.exec(process.argv.join(' '))?.[1];
  const name = `${process.env.PROBED_AGENT}-${basename(process.argv[1]).split('.')[0]}-${process.pid}`;
  createServer((socket) => socket.once('data', async (path) => socket.end(JSON.stringify(await measure(String(path))))))
    .listen(join(process.env.PROBE_DIRECTORY, `${name}.sock`))
    .unref();
}
