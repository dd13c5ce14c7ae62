export const IS_WINDOWS = process.platform === 'win32';

/** This is the name that Go gives to the operating system. It is for reports, not for decisions. */
export const SYSTEM_NAME: string = IS_WINDOWS ? 'windows' : process.platform;

/** What the operating system offers. Other packages ask this, and never which system it is. */
export const SYSTEM = {
  hasSyslog: !IS_WINDOWS,
  hasUnixSockets: !IS_WINDOWS,
  /** Processes can share listeners, and stop each other gracefully. */
  hasWorkers: !IS_WINDOWS,
  hasFileModes: !IS_WINDOWS,
  /** On Windows, SIGHUP means that the console was closed. */
  hasReloadSignal: !IS_WINDOWS,
  /** The trusted certificate authorities are in a store, such as the keychain of macOS, and not only in files. */
  hasCertificateStore: IS_WINDOWS || process.platform === 'darwin',
  hasServiceChecks: IS_WINDOWS,
  /** All of 127.0.0.0/8 is local. */
  hasLoopbackNetwork: process.platform === 'linux',
  sharesUdpPorts: process.platform === 'linux',
  /** A server that keeps data logs this. */
  storageWarning: IS_WINDOWS ? 'Windows is not supported for production data: run the servers on Linux' : undefined,
  dockerHost: IS_WINDOWS ? 'npipe:////./pipe/docker_engine' : 'unix:///var/run/docker.sock',
  nullDevice: IS_WINDOWS ? 'NUL' : '/dev/null',
} as const;
