import { isDeepStrictEqual } from 'node:util';
import { agentFields, leavesOf, valueAt, type AgentConfig } from '@tribune/config';
import { usesTls } from '@tribune/platform';
import { isKeyInstalled } from '../host/installed-key';

/** The keys of the files whose new values are in force only after a restart, including those that switch TLS on or off. */
export function keysForRestart(running: AgentConfig, next: AgentConfig): readonly string[] {
  const keys = leavesOf(agentFields)
    .filter(({ leaf }) => leaf.support.kind === 'served')
    .filter(({ path }) => !isDeepStrictEqual(valueAt(running.keys, path), valueAt(next.keys, path)))
    .map(({ path }) => path.join('.'))
    .filter((key) => key !== 'encrypt' || !isKeyInstalled(next));
  if (running.https.length !== next.https.length) keys.push('ports.https');
  if (running.grpcTls.length !== next.grpcTls.length) keys.push('ports.grpc_tls');
  if (usesTls(running.tls.internalRpc) && !usesTls(next.tls.internalRpc)) keys.push('tls.internal_rpc');
  return [...new Set(keys)];
}
