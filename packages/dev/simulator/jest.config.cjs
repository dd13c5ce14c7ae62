// A seed of whole agents computes for half a minute, and shares its core with the other tests.
module.exports = { ...require('../tooling/jest-preset.cjs')(__dirname), testTimeout: 900_000 };
