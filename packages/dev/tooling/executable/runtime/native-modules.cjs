// The dynamic linker loads only files. Each native module is copied into a file in memory, which `entry-code.mjs` has created before Node started.
const { fstatSync, writeSync } = require('node:fs');
const { getSystemErrorName } = require('node:util');
const { ROOT, contentOf, pathsBelow } = require('./files.cjs');

function descriptorOf(path) {
  const position = pathsBelow(ROOT)
    .filter((one) => one.endsWith('.node'))
    .indexOf(path);
  const result = contentOf(`${ROOT}/descriptors`).readInt32LE(4 * position);
  if (result < 0) throw new Error(`cannot load ${path}: memfd_create failed with ${getSystemErrorName(result)}`);
  return result;
}

function loadNativeModule(module, path) {
  const descriptor = descriptorOf(path);
  const content = contentOf(path);
  // Another thread may have written the file already.
  for (let size = fstatSync(descriptor).size; size < content.length;)
    size += writeSync(descriptor, content, size, content.length - size, size);
  process.dlopen(module, `/proc/self/fd/${descriptor}`);
}

module.exports = { loadNativeModule };
