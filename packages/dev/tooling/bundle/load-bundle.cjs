// Loads the files of this folder. V8 takes their compiled functions from `*.code-cache`. Where such a file is missing, or is of
// another version of Node, a start takes a few tenths of a second longer, and an agent that goes on running writes it.
require('./signals.js');
const { closeSync, existsSync, fstatSync, openSync, readSync, renameSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const { setFlagsFromString } = require('node:v8');
const { Script } = require('node:vm');

/** systemd names a folder for units with `CacheDirectory=`. That of the program belongs to root there. */
const CACHE_FOLDER = process.env.CACHE_DIRECTORY || __dirname;
/** By then an agent has started and used most of its functions. Soon after it drops their code (`keepHeapSmall`). */
const WRITE_AFTER_MS = 8_000;
/** Each file ends with its digest, and so does its code cache: V8 itself compares only the length of the source. */
const DIGEST_BYTES = 64;
const UNLEARNED_BYTES = 33 << 20;

const DEFAULT_FLAGS = [
  '--semi-space-growth-factor=2',
  '--heap-growing-percent=0',
  '--memory-reducer-gc-count=2',
  '--no-optimize-for-size',
  '--allocation-site-pretenuring',
  '--no-external-memory-accounted-in-global-limit',
  '--external-memory-max-growing-factor=1.3',
].join(' ');

const loaded = new Map();
let writeTimer;

/** What `<name>.js` exports. */
exports.load = function load(name) {
  const path = join(__dirname, `${name}.js`);
  // Node maps stack traces (`--enable-source-maps`) only of modules that it has loaded itself.
  if (process.sourceMapsEnabled) return require(path);
  if (!loaded.has(name)) loaded.set(name, evaluate(name, path));
  return loaded.get(name).exports;
};

/** Keeps what V8 has compiled until now. */
exports.writeCodeCaches = function writeCodeCaches() {
  // A cache is for the flags under which it is written, so those that the agent has changed by now get their defaults.
  const changedFlags = globalThis[Symbol.for('tribune.v8Flags')];
  if (changedFlags) setFlagsFromString(DEFAULT_FLAGS);
  try {
    for (const [name, file] of loaded) writeCodeCache(name, file);
  } finally {
    for (const flag of changedFlags ?? []) setFlagsFromString(flag);
  }
};

function writeCodeCache(name, { script, digest }) {
  const unfinished = `${codeCacheOf(name)}.${process.pid}`;
  // The file is created first, because serialising takes memory that is wasted if the directory is read-only.
  writeFileSync(unfinished, '');
  writeFileSync(unfinished, Buffer.concat([script.createCachedData(), digest]));
  renameSync(unfinished, codeCacheOf(name));
}

const codeCacheOf = (name) => join(CACHE_FOLDER, `${name}.code-cache`);

function readCodeCache(name, digest) {
  const content = existsSync(codeCacheOf(name)) ? readOnce(codeCacheOf(name)) : Buffer.alloc(0);
  return content.subarray(-DIGEST_BYTES).equals(digest) ? content.subarray(0, -DIGEST_BYTES) : undefined;
}

/**
 * The content of a file that is needed for a moment. When a buffer of some MiB is freed, the C library keeps up to twice its size
 * in every thread from then on (`M_MMAP_THRESHOLD` in mallopt(3)). It does not learn from buffers above 32 MiB. What is not written costs nothing.
 */
function readOnce(path) {
  // The single executable has its files in memory already.
  const embedded = module.embedded?.(path);
  if (embedded) return embedded;
  const file = openSync(path);
  const { size } = fstatSync(file);
  const content = Buffer.allocUnsafeSlow(Math.max(size, UNLEARNED_BYTES)).subarray(0, size);
  readSync(file, content);
  closeSync(file);
  return content;
}

function writeIfAllowed() {
  writeTimer = undefined;
  try {
    exports.writeCodeCaches();
  } catch {
    // The folder belongs to another user.
  }
}

function evaluate(name, filename) {
  const source = readOnce(filename);
  const digest = source.subarray(-DIGEST_BYTES);
  const cachedData = readCodeCache(name, digest);
  // The file is ASCII: one byte for each character in memory, too.
  const script = new Script(source.toString('latin1'), { filename, cachedData });
  if (!cachedData || script.cachedDataRejected) writeTimer ??= setTimeout(writeIfAllowed, WRITE_AFTER_MS).unref();
  const module = { exports: {} };
  script.runInThisContext()(module.exports, require, module, filename, __dirname);
  return { script, digest: Buffer.from(digest), exports: module.exports };
}
