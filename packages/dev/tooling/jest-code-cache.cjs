// Jest compiles each module again for each test file. Here V8's compiled code of a module is used again by the same worker.
const vm = require('node:vm');

const { compileFunction } = vm;
const compiled = new Map();

vm.compileFunction = (source, parameters, options) => {
  const known = compiled.get(options.filename);
  if (known?.source === source) return compileFunction(source, parameters, { ...options, cachedData: known.data });
  // Most processes load a module only once, so its code is kept from the second time on.
  const made = compileFunction(source, parameters, { ...options, produceCachedData: compiled.has(options.filename) });
  compiled.set(options.filename, made.cachedData && { source, data: made.cachedData });
  return made;
};
