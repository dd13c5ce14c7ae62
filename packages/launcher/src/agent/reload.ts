import { isDeepStrictEqual } from 'node:util';
import { agentFields, leavesOf, valueAt, type AgentConfig } from '@tribune/config';
import { isKeyInstalled } from '../host/installed-key';

/** The keys of the files whose new values are in force only after a restart, and the ports that a first certificate opens then. */
export function keysForRestart(running: AgentConfig, next: AgentConfig): readonly string[] {
  const keys = leavesOf(agentFields)
    .filter(({ leaf }) => leaf.support.kind === 'served')
    .filter(({ path }) => !isDeepStrictEqual(valueAt(running.keys, path), valueAt(next.keys, path)))
    .map(({ path }) => path.join('.'))
    .filter((key) => key !== 'encrypt' || !isKeyInstalled(next));
  if (running.https.length === 0 && next.https.length > 0) keys.push('ports.https');
  if (running.grpcTls.length === 0 && next.grpcTls.length > 0) keys.push('ports.grpc_tls');
  return [...new Set(keys)];
}
