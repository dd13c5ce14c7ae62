import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import type { TlsSettings } from '@tribune/platform';

/** A server with `cluster_ca` keeps its certificate and key in one file, so that nobody reads the one without the other. */
export const SERVER_KEY_PAIR_FILE = 'server-key-pair.pem';

/** Returns the settings of `tls.internal_rpc` for a process of the server that can only read files. */
export function internalRpcFiles({ keys, tls }: AgentConfig): TlsSettings {
  const file = join(keys.data_dir, SERVER_KEY_PAIR_FILE);
  return keys.cluster_ca ? { ...tls.internalRpc, certFile: file, keyFile: file } : tls.internalRpc;
}
