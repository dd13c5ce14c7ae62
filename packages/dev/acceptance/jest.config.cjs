const preset = require('../tooling/jest-preset.cjs')(__dirname);

/**
 * Not part of `npm run test:full`: tests that take minutes and need root and a compiler (`bin/soak.mjs`), a container engine
 * (`npm run test:containers`), other programs (`npm run test:clients`), Envoy (`npm run test:mesh`), a build of the previous release (`npm run test:upgrade`), or
 * root and a slow network (`npm run test:datacenters`), or root and Kubernetes (`npm run test:kubernetes`), or Consul (`npm run test:migration`).
 */
const notHere = [
  ...(process.env.TRIBUNE_ROUNDS === undefined ? ['<rootDir>/test/soak/'] : []),
  // `npm run test:executable` needs root and qemu-user.
  ...(process.env.TRIBUNE_EXECUTABLES === undefined ? ['<rootDir>/test/executable/'] : []),
  // `npm run test:hosts` needs root.
  ...(process.env.TRIBUNE_HOSTS === undefined ? ['<rootDir>/test/hosts/'] : []),
  ...(process.env.TRIBUNE_ENDURANCE === undefined ? ['<rootDir>/test/endurance/'] : []),
  ...(process.env.TRIBUNE_MEMORY === undefined ? ['<rootDir>/test/memory/'] : []),
  ...(process.env.TRIBUNE_WINDOWS === undefined ? ['<rootDir>/test/windows/'] : []),
  ...(process.env.TRIBUNE_ENGINE === undefined ? ['<rootDir>/test/containers/'] : []),
  ...(process.env.TRIBUNE_CLIENTS === undefined ? ['<rootDir>/test/clients/'] : []),
  ...(process.env.TRIBUNE_ENVOY === undefined ? ['<rootDir>/test/mesh/'] : []),
  ...(process.env.TRIBUNE_PROXY_SEARCH === undefined ? ['<rootDir>/test/proxies/'] : []),
  ...(process.env.TRIBUNE_PREVIOUS === undefined ? ['<rootDir>/test/upgrade/'] : []),
  ...(process.env.TRIBUNE_DATACENTERS === undefined ? ['<rootDir>/test/datacenters/'] : []),
  ...(process.env.TRIBUNE_MIGRATION === undefined ? ['<rootDir>/test/migration/'] : []),
  ...(process.env.TRIBUNE_KUBERNETES === undefined ? ['<rootDir>/test/kubernetes/'] : []),
];

/** Other programs are compiled first, and their own tests take minutes. */
const takesLong = ['CLIENTS', 'ENGINE', 'HOSTS', 'KUBERNETES', 'MEMORY', 'MIGRATION', 'WINDOWS'].some(
  (suite) => process.env[`TRIBUNE_${suite}`] !== undefined,
);
const testTimeout = takesLong ? 3_600_000 : preset.testTimeout;

module.exports = {
  ...preset,
  testTimeout,
  testPathIgnorePatterns: [...(preset.testPathIgnorePatterns ?? ['/node_modules/']), ...notHere],
};
