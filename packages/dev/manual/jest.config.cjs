const preset = require('../tooling/jest-preset.cjs')(__dirname);

// The site's test needs a browser and the built site, so only `npm run test:docs` runs it.
const notHere = process.env.TRIBUNE_SITE_BROWSER === undefined ? ['<rootDir>/test/site'] : [];

module.exports = { ...preset, testPathIgnorePatterns: ['/node_modules/', ...notHere] };
