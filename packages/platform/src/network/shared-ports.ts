const [MAJOR = 0, MINOR = 0] = process.versions.node.split('.').map(Number);

/** Whether several sockets of one user can have the same port (`reusePort`): on Linux, from Node 22.12 on. */
export const CAN_SHARE_PORTS =
  process.platform === 'linux' && (MAJOR > 23 || (MAJOR === 23 && MINOR >= 1) || (MAJOR === 22 && MINOR >= 12));
