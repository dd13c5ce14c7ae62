// The files of the bundle are assets of the executable. The program reads them as if they were in the directory `ROOT`.
const { normalize } = require('node:path');
const { getRawAsset } = require('node:sea');

/** This is a file, so no real path lies below it. */
const ROOT = '/proc/self/exe';
/** The build replaces this name with the paths of all assets. */
const paths = new Set(EMBEDDED_PATHS.map((path) => `${ROOT}/${path}`));

const isEmbedded = (path) => typeof path === 'string' && path.startsWith(`${ROOT}/`);
const isFile = (path) => paths.has(path);
const pathsBelow = (directory) => [...paths].filter((path) => path.startsWith(`${directory}/`));
const exists = (path) => isFile(path) || pathsBelow(path).length > 0;

function assertFound(isFound, path) {
  if (!isFound)
    throw Object.assign(new Error(`ENOENT: no such file or directory, '${path}'`), { code: 'ENOENT', path });
}

/** The result is the memory of the executable itself, not a copy. */
function contentOf(path) {
  assertFound(isFile(path), path);
  return Buffer.from(getRawAsset(path.slice(ROOT.length + 1)));
}

function readFile(path, options) {
  const encoding = typeof options === 'string' ? options : options?.encoding;
  return encoding ? contentOf(path).toString(encoding) : Buffer.from(contentOf(path));
}

function readDirectory(path) {
  assertFound(exists(path), path);
  return [...new Set(pathsBelow(path).map((below) => below.slice(path.length + 1).split('/')[0]))];
}

/** Sends the calls of these functions that name an embedded path to the replacements. */
function redirect(functions, replacements) {
  for (const [name, replacement] of Object.entries(replacements)) {
    const original = functions[name];
    // koffi looks for its binary at a path with `..`.
    functions[name] = (path, ...rest) =>
      isEmbedded(path) ? replacement(normalize(path), ...rest) : original(path, ...rest);
  }
}

/** These are the functions with which the bundle reads its own files. */
const extendFs = (fs) =>
  redirect(fs, {
    existsSync: exists,
    accessSync: (path) => assertFound(exists(path), path),
    readFileSync: readFile,
    readdirSync: readDirectory,
  });

const extendFsPromises = (promises) => redirect(promises, { readFile: async (...args) => readFile(...args) });

module.exports = { ROOT, contentOf, extendFs, extendFsPromises, isEmbedded, isFile, pathsBelow };
