// Jest and editors use this at the root. All packages are one project here, so that `--watch` follows imports between them.
const { existsSync, readdirSync } = require('node:fs');
const { join } = require('node:path');

const directory = join(__dirname, 'packages');
const packages = readdirSync(directory).filter((name) => existsSync(join(directory, name, 'jest.config.cjs')));
const configOf = (name) => require(join(directory, name, 'jest.config.cjs'));

/** @type {(key: 'testPathIgnorePatterns' | 'setupFiles') => string[]} */
const ofAllPackages = (key) =>
  packages.flatMap((name) =>
    (configOf(name)[key] ?? []).map((path) => path.replace('<rootDir>', `<rootDir>/packages/${name}`)),
  );

module.exports = {
  ...require('./packages/tooling/jest-preset.cjs')(__dirname),
  displayName: 'tribune',
  roots: ['<rootDir>/packages'],
  resolver: './packages/tooling/jest-resolver.cjs',
  modulePathIgnorePatterns: ['<rootDir>/packages/[^/]+/dist/'],
  testMatch: ['<rootDir>/packages/*/{src,test}/**/*.test.ts'],
  testPathIgnorePatterns: ofAllPackages('testPathIgnorePatterns'),
  setupFiles: ofAllPackages('setupFiles'),
  testTimeout: Math.max(...packages.map((name) => configOf(name).testTimeout)),
};
