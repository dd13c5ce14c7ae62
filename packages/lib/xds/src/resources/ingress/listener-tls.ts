import type { GatewayState, ListenerTls, SecretSource } from '@tribune/mesh';
import type { Message } from '../message';
import { meshContext, serverTls, tlsParameters } from '../tls';

/** Encrypts connections of clients outside of the mesh. Undefined where nothing is encrypted. */
export function listenerTls(tls: ListenerTls | undefined, protocol: string, state: GatewayState): Message | undefined {
  if (!tls) return undefined;
  const { parameters, secret } = tls;
  if (secret) return secretTls(secret, protocol, parameters);
  const common = meshContext({ leaf: state.identity }, state, parameters);
  return serverTls(common, { protocol, needsClientCertificate: false });
}

/** With a certificate for which Envoy asks another server. */
export const secretTls = (secret: SecretSource, protocol: string, parameters?: ListenerTls['parameters']): Message =>
  serverTls(
    { tlsParams: tlsParameters(parameters), tlsCertificateSdsSecretConfigs: [secretConfig(secret)] },
    { protocol, needsClientCertificate: false },
  );

const secretConfig = ({ cluster, name }: SecretSource): Message => ({
  name,
  sdsConfig: {
    apiConfigSource: {
      apiType: 'GRPC',
      transportApiVersion: 'V3',
      grpcServices: [{ envoyGrpc: { clusterName: cluster }, timeout: '5s' }],
    },
    resourceApiVersion: 'V3',
  },
});
