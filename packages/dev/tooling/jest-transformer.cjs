// Compiles TypeScript for Jest. What is compiled for the tests of one package is used for those of all others: the key of
// @swc/jest contains the folder of the package, and a first run would compile most files 25 times.
require('./jest-code-cache.cjs');
const { createHash } = require('node:crypto');
const { version } = require('@swc/core');
const { createTransformer } = require('@swc/jest');

module.exports = {
  createTransformer(options) {
    const settings = JSON.stringify([version, process.version, options]);
    const getCacheKey = (source, path, { instrument }) =>
      createHash('sha1')
        .update(JSON.stringify([settings, path, instrument]))
        .update(source)
        .digest('hex');
    return { ...createTransformer(options), getCacheKey };
  },
};
