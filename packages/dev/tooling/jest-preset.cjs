// Shared by every package's jest.config.cjs. Tests run on the sources of all packages, never on a stale build.
const path = require('node:path');
const swc = require('./swc.cjs');

// No test may reach the metadata service of the machine that runs it, and neither may the programs that tests start.
process.env.TRIBUNE_CLOUD_METADATA = 'off';

/** These packages have only ES modules, which Jest cannot require. */
const ES_MODULES =
  '/node_modules/(@apidevtools/json-schema-ref-parser|fast-check|pure-rand|jose|openid-client|oauth4webapi|age-encryption|@noble|@scure|@nestjs|asn1js|@peculiar)/';

module.exports = (packageDir) => ({
  displayName: path.basename(packageDir),
  // The same for all, so that they share compiled files.
  id: 'tribune',
  rootDir: packageDir,
  testEnvironment: require.resolve('./jest-environment.cjs'),
  // Only for tests that hang: on an overloaded machine a test can take twenty times as long. Longer than the limit of a
  // step (WAIT_MAX_MS of testkit), whose error is more specific.
  testTimeout: 600_000,
  testMatch: ['<rootDir>/src/**/*.test.ts', '<rootDir>/test/**/*.test.ts'],
  transform: {
    [`\\.ts$|${ES_MODULES.replaceAll('/', '[\\\\/]')}.+\\.js$`]: [
      require.resolve('./jest-transformer.cjs'),
      { ...swc, module: { type: 'commonjs' } },
    ],
  },
  transformIgnorePatterns: [`^(?!.*${ES_MODULES}).*/node_modules/`],
  testEnvironmentOptions: { customExportConditions: ['@tribune/source', 'node', 'node-addons'] },
});
