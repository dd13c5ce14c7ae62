import { join, resolve } from 'node:path';
import { CLUSTER_CA_FILE } from '@tribune/model';
import type { TlsSettings } from '@tribune/platform';
import type { AgentConfig } from '../agent-config';
import { layoutOf } from '../plan/layout';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';

type Tls = AgentConfig['tls'];

/** With `cluster_ca`, every protocol has a certificate of the cluster's CA, and agents always verify each other. */
export function withClusterCa(given: DecodedAgent, tls: Tls, report: Report): Tls {
  const ownFile = join(given.data_dir, CLUSTER_CA_FILE);
  const trusting = (settings: TlsSettings): TlsSettings => {
    const caFile = settings.caFile || (settings.caPath === '' ? ownFile : '');
    return { ...settings, caFile, takesIssued: true, followsIssuer: resolve(caFile) === resolve(ownFile) };
  };
  const verified = { verifyIncoming: true, verifyOutgoing: true, verifyServerHostname: true };
  const internalRpc = { ...trusting(tls.internalRpc), ...verified };
  for (const problem of problemsOf(given, internalRpc)) report('cluster_ca', problem);
  // A certificate alone would open the default port.
  const hasGrpc = (given.ports.grpc_tls ?? -1) > 0 || tls.grpc.certFile !== '';
  return { internalRpc, https: trusting(tls.https), grpc: hasGrpc ? trusting(tls.grpc) : tls.grpc };
}

function problemsOf(given: DecodedAgent, { followsIssuer, certFile }: TlsSettings): readonly string[] {
  const { defaults, internal_rpc: rpc } = given.tls;
  const unverified = (['verify_incoming', 'verify_outgoing', 'verify_server_hostname'] as const).filter(
    (key) => (rpc[key] ?? defaults[key]) === false,
  );
  return [
    given.data_dir === '' && 'requires a data_dir',
    layoutOf(given).role !== 'whole' &&
      'cannot be used for separate programs: use layout = "processes", or certificates of your own CA',
    !given.server && !given.auto_encrypt.tls && 'requires auto_encrypt.tls on a client agent',
    !followsIssuer && `lets tls.internal_rpc trust only ${CLUSTER_CA_FILE} in data_dir: remove its ca_file or ca_path`,
    certFile !== '' &&
      'issues the certificate of tls.internal_rpc: move cert_file and key_file to tls.https or tls.grpc',
    ...unverified.map((key) => `requires tls.internal_rpc.${key}`),
  ].filter((problem) => problem !== false);
}

/** Otherwise one client agent could pass for another host. */
export const clusterCaWarnings = ({ cluster_ca, server, auto_encrypt }: DecodedAgent): readonly string[] =>
  (['dns_san', 'ip_san'] as const)
    .filter((key) => cluster_ca && !server && auto_encrypt[key].length > 0)
    .map((key) => `auto_encrypt.${key}: ignored, the cluster's CA gives client agents no further names`);
