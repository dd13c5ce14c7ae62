/** Whether several sockets of one user can have the same port (`reusePort`). */
export const CAN_SHARE_PORTS = process.platform === 'linux';
