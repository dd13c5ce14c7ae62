// Each read of a global in Jest's sandbox is a slow native call. This environment declares the common built-ins as constants of the
// sandbox, which V8 reads directly. Jest's `sandboxInjectedGlobals` would break modules that declare such a name, as asn1js does.
const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

/** Tests can mock the methods of these globals, but cannot replace them. `Date` and the timers are left out for fake timers. */
const BUILT_INS = `
  Array, ArrayBuffer, BigInt, Boolean, Buffer, DataView, Error, Float64Array, Int32Array, JSON, Map, Math, Number,
  Object, Promise, Reflect, RegExp, Set, String, Symbol, Uint8Array, Uint16Array, Uint32Array, WeakMap, WeakSet
`;

module.exports = class extends TestEnvironment {
  /** @returns {Promise<void>} */
  async setup() {
    await super.setup();
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.context);
  }
};
