/** The first pattern that the output of npm or pnpm matches gives the cause of a failed installation. */
const REMEDIES = [
  [/\bENOSPC\b|\bEDQUOT\b/, () => 'The disk is full. Free about 2 GB, then run the command again.'],
  [
    /\b(EACCES|EPERM|EROFS)\b/,
    () =>
      'This user may not write to the directory named above. If an earlier command ran with sudo, take the directory back with chown -R.',
  ],
  [
    /\b(spawnSync|spawn) (npm|tar) ENOENT\b/,
    (_registry, [, , program]) => `The program ${program} is not on the PATH. Install it, then run the command again.`,
  ],
  [
    /gyp ERR!/,
    () =>
      'LevelDB has no binary for this system, and could not be compiled. Install python3, make and a C++ compiler, then run the command again.',
  ],
  [
    /ERR_PNPM_(OUTDATED_LOCKFILE|LOCKFILE_CONFIG_MISMATCH)/,
    () =>
      'A package.json and pnpm-lock.yaml disagree. Undo the change, or update the lock file with `npx pnpm install`.',
  ],
  [
    /\b(E|ERR_PNPM_FETCH_)40[13]\b/,
    (registry) =>
      `${registry} refuses the package named above. Check npm's credentials, or have the mirror allow the package.`,
  ],
  [
    /\b(ETARGET|E404|ERR_PNPM_FETCH_404|ERR_PNPM_NO_MATCHING_VERSION)\b/,
    (registry) =>
      `${registry} does not have the package named above. Update the mirror, or set npm_config_registry to another one.`,
  ],
  [
    /CERT_|SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|self.signed certificate/,
    (registry) =>
      `The certificate of ${registry} is not trusted. Name its authority with \`npm config set cafile FILE\`.`,
  ],
  [
    /ETIMEDOUT|ERR_SOCKET_TIMEOUT|E[A-Z]+TIMEOUT|network timeout|Response timeout/,
    (registry) =>
      `${registry} has not responded in time. For a slow mirror, raise npm's limits, as in \`npm config set fetch-timeout=900000 fetch-retries=5\`.`,
  ],
  [
    /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ENETUNREACH|EHOSTUNREACH|ENOTCACHED|ERR_PNPM_NO_OFFLINE_\w+|(E|ERR_PNPM_FETCH_)5\d\d)\b/,
    (registry) => `The packages that Tribune needs are not installed, and could not be downloaded from ${registry}
Check the network connection and npm's proxy settings, then run the command again.
Once the packages are installed, no network is needed.`,
  ],
];

/**
 * Returns the cause of a failed installation, and what to do about it.
 *
 * @param {string} output of npm or pnpm
 * @param {string} registry its address
 * @returns {string}
 */
export function remedyFor(output, registry) {
  // pnpm warns of each attempt that it repeats, also if a later one succeeds.
  const errors = output.replace(/^\s*WARN\b.*$/gm, '');
  for (const [pattern, remedy] of REMEDIES) {
    const match = pattern.exec(errors);
    if (match) return remedy(registry, match);
  }
  return 'The packages could not be installed, for the reason above.';
}
