import { ManualBlocks } from '@tribune/testkit';

const blocks = new ManualBlocks();

/** These scripts are read from the manual, so that the run types what an operator would. */
export const GUIDES = {
  checkUpgrade: blocks.inline('upgrade', 'tribune upgrade check /etc/tribune.d'),
  holdLevel: blocks.claim('upgrade', 'max_cluster_level'),
  releaseLevel: blocks.claim('upgrade', 'rm /etc/tribune.d'),
  installPackage: blocks.claim('upgrade', 'apt-get'),
  awaitServers: blocks.claim('upgrade', 'autopilot/health'),
  rotateGossipKey: blocks.claim('tls', 'keyring -install'),
  reload: blocks.inline('tls', 'tribune reload'),
  rotateRoot: blocks.claim('certificate-authority'),
  saveBackup: blocks.claim('backup', 'save backup.snap'),
  restoreBackup: blocks.claim('backup', 'restore backup.snap').split('\n')[0]!,
} as const;
