// Tests in a browser are `*.ui.test.ts`: `npm run test:ui` runs them. `npm run test:full` has a short one.
const tests = process.env.TRIBUNE_UI_TESTS
  ? { testMatch: ['**/*.ui.test.ts'] }
  : { testPathIgnorePatterns: ['/node_modules/', '\\.ui\\.test\\.ts$'] };

module.exports = { ...require('../tooling/jest-preset.cjs')(__dirname), ...tests };
