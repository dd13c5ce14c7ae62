// Each read of a global in Jest's sandbox is a slow native call. This environment declares the common built-ins as constants of the
// sandbox, which V8 reads directly. Jest's `sandboxInjectedGlobals` would break modules that declare such a name, as asn1js does.
const { writeFileSync } = require('node:fs');
const { relative, sep } = require('node:path');
const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

/** Tests can mock the methods of these globals, but cannot replace them. `Date` and the timers are left out for fake timers. */
const BUILT_INS = `
  Array, ArrayBuffer, BigInt, Boolean, Buffer, DataView, Error, Float64Array, Int32Array, JSON, Map, Math, Number,
  Object, Promise, Reflect, RegExp, Set, String, Symbol, Uint8Array, Uint16Array, Uint32Array, WeakMap, WeakSet
`;

/** In a group of `test-groups.mjs`, each outermost `describe` is a test file. */
const GROUP = /[\\/]dist[\\/]tests[\\/]groups[\\/]/;

module.exports = class extends TestEnvironment {
  #testPath;
  #startedMs = 0;
  #durationsMs = {};

  constructor(config, context) {
    super(config, context);
    this.#testPath = context.testPath;
    this.#enter(relative(config.projectConfig.rootDir, context.testPath).replaceAll(sep, '/'));
  }

  /**
   * The clusters of `testkit` derive their seed from the file, and leave notes that a failed test prints.
   *
   * @param {string} file
   */
  #enter(file) {
    this.global.runningTest = { file, notes: new Set() };
  }

  /** @param {{ errors: unknown[] }} test */
  #addNotes({ errors }) {
    const text = [...this.global.runningTest.notes].join('\n');
    if (errors.length > 0 && text !== '') errors.push(Object.assign(new Error(text), { stack: text }));
  }

  /**
   * Times the files of a group with their hooks, which Jest's report leaves out, and stores the result beside the group.
   *
   * @param {{ name: string, test?: { errors: unknown[] }, describeBlock?: { name: string, parent?: { parent?: object } } }} event
   */
  handleTestEvent({ name, test, describeBlock: block }) {
    if (name === 'test_done') this.#addNotes(test);
    if (name === 'run_finish' && GROUP.test(this.#testPath))
      writeFileSync(`${this.#testPath}.json`, JSON.stringify(this.#durationsMs));
    if (!block?.parent || block.parent.parent) return;
    if (name === 'run_describe_start' && GROUP.test(this.#testPath)) this.#enter(block.name);
    if (name === 'run_describe_start') this.#startedMs = performance.now();
    if (name === 'run_describe_finish') this.#durationsMs[block.name] = Math.round(performance.now() - this.#startedMs);
  }

  /** @returns {Promise<void>} */
  async setup() {
    await super.setup();
    runInContext(`const { ${BUILT_INS} } = globalThis;`, this.context);
  }
};
