/** These are Consul's paths of the gossip keys, relative to the data directory. All LAN pools have the same keys. */
export const KEYRING_FILES = { lan: 'serf/local.keyring', wan: 'serf/remote.keyring' } as const;
