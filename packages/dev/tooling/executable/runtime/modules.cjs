// This is the main script of the executable, and of its worker threads: `require` for the embedded files.
const { dirname, resolve } = require('node:path');
const { compileFunction } = require('node:vm');
const { ROOT, contentOf, extendFs, extendFsPromises, isEmbedded, isFile } = require('./files.cjs');
const { loadNativeModule } = require('./native-modules.cjs');
const { extendChildProcess, extendExecve, restoreStart } = require('./processes.cjs');

const PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname'];
const modules = new Map();

/** Each of Node's modules learns about the embedded files when it is first required, so that a start loads no more than it needs. */
const extensions = new Map([
  ['fs', extendFs],
  ['fs/promises', extendFsPromises],
  ['child_process', extendChildProcess],
  ['worker_threads', extendWorkerThreads],
  ['module', extendModule],
]);

function extendWorkerThreads(threads) {
  threads.Worker = class extends threads.Worker {
    constructor(file, options) {
      const code = `${contentOf(`${ROOT}/runtime.js`)}\nruntime.load(${JSON.stringify(file)});`;
      super(...(isEmbedded(file) ? [code, { ...options, eval: true }] : [file, options]));
    }
  };
}

function extendModule(Module) {
  const { createRequire } = Module;
  Module.createRequire = (file) => (isEmbedded(file) ? requireIn(dirname(file)) : createRequire(file));
}

function builtIn(request) {
  const exported = process.getBuiltinModule(request);
  const name = request.replace(/^node:/, '');
  extensions.get(name)?.(exported);
  extensions.delete(name);
  return exported;
}

function requireIn(directory) {
  return (request) => {
    const path = resolve(directory, request);
    const isPath = /^[./]/.test(request);
    if (isPath && isFile(path)) return load(path);
    const found = isPath ? undefined : builtIn(request);
    if (found) return found;
    throw Object.assign(new Error(`Cannot find module '${request}'`), { code: 'MODULE_NOT_FOUND' });
  };
}

function evaluate(module, filename) {
  if (filename.endsWith('.node')) return loadNativeModule(module, filename);
  const source = contentOf(filename).toString();
  const directory = dirname(filename);
  const run = compileFunction(filename.endsWith('.json') ? `module.exports = ${source}` : source, PARAMETERS, {
    filename,
  });
  run.call(module.exports, module.exports, requireIn(directory), module, filename, directory);
}

function load(path) {
  if (modules.has(path)) return modules.get(path).exports;
  // `load-bundle.cjs` reads the large files through `embedded`.
  const module = { exports: {}, embedded: (file) => (isFile(file) ? contentOf(file) : undefined) };
  modules.set(path, module);
  try {
    evaluate(module, path);
  } catch (error) {
    modules.delete(path);
    throw error;
  }
  return module.exports;
}

function main() {
  extendExecve();
  for (const script of restoreStart()) load(script);
}

module.exports = { load, main };
