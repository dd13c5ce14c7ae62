module.exports = {
  ...require('../../dev/tooling/jest-preset.cjs')(__dirname),
  setupFiles: ['<rootDir>/jest.setup.cjs'],
};
