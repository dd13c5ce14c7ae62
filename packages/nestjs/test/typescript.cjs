// `node --require`: runs TypeScript files as Jest does, for tests that need processes of their own.
const { readFileSync } = require('node:fs');
const { transformSync } = require('@swc/core');
const options = require('../../dev/tooling/swc.cjs');

require.extensions['.ts'] = (module, filename) => {
  const { code } = transformSync(readFileSync(filename, 'utf8'), {
    ...options,
    filename,
    module: { type: 'commonjs' },
  });
  module._compile(code, filename);
};
