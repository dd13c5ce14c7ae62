// Jest and editors use this at the root. All packages are one project here, so that `--watch` follows imports between them.
const { globSync } = require('node:fs');
const { dirname, join, sep } = require('node:path');

const directory = join(__dirname, 'packages');
const packages = globSync('{*,lib/*,dev/*}/jest.config.cjs', { cwd: directory }).map((path) => dirname(path).replace(sep, '/'));
const configOf = (name) => require(join(directory, name, 'jest.config.cjs'));

/** @type {(key: 'testPathIgnorePatterns' | 'setupFiles') => string[]} */
const ofAllPackages = (key) =>
  packages.flatMap((name) =>
    (configOf(name)[key] ?? []).map((path) => path.replace('<rootDir>', `<rootDir>/packages/${name}`)),
  );

module.exports = {
  ...require('./packages/dev/tooling/jest-preset.cjs')(__dirname),
  displayName: 'tribune',
  roots: ['<rootDir>/packages'],
  resolver: './packages/dev/tooling/jest-resolver.cjs',
  modulePathIgnorePatterns: ['<rootDir>/packages/(lib/|dev/)?[^/]+/dist/'],
  testMatch: ['<rootDir>/packages/{*,lib/*,dev/*}/{src,test}/**/*.test.ts'],
  testPathIgnorePatterns: ofAllPackages('testPathIgnorePatterns'),
  setupFiles: ofAllPackages('setupFiles'),
  testTimeout: Math.max(...packages.map((name) => configOf(name).testTimeout)),
};
