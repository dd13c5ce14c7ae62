const LOCAL = /^(?:127\.|::1$|::ffff:127\.|unix$)/;

/** Whether a client with this address is on the machine of the agent that it asks. `unix`: it uses a Unix socket. */
export const isLocalClient = (address: string): boolean => LOCAL.test(address);
