import type { CommonState, ListenerTls, UpstreamTarget } from '@tribune/mesh';
import { extension, type Message } from './message';
import { callersName, leafName, rootsName, secretNamed } from './secrets';

const TLS = 'envoy.extensions.transport_sockets.tls.v3';

interface TlsParameters extends Partial<ListenerTls['parameters']> {
  readonly ECDHCurves?: readonly string[] | null;
}

/** What programs that speak TLS 1.3 agree on. Against the first one, quantum computers do not help either. */
const CURVES = ['X25519MLKEM768', 'X25519', 'P-256'];

export const tlsParameters = ({
  TLSMinVersion,
  TLSMaxVersion,
  CipherSuites,
  ECDHCurves,
}: TlsParameters = {}): Message => ({
  tlsMinimumProtocolVersion: version(TLSMinVersion),
  tlsMaximumProtocolVersion: version(TLSMaxVersion),
  cipherSuites: CipherSuites?.length ? CipherSuites.map(cipherSuite) : undefined,
  ecdhCurves: ECDHCurves?.length ? ECDHCurves : TLSMinVersion === 'TLSv1_3' ? CURVES : undefined,
});

/** Automatic is what Envoy does by itself. */
const version = (name = ''): string | undefined => (name === '' || name === 'TLS_AUTO' ? undefined : name);

/** OpenSSL's name of a cipher suite: `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256` is `ECDHE-RSA-AES128-GCM-SHA256`. */
const cipherSuite = (name: string): string =>
  name
    .replace(/^TLS_(RSA_)?/, '')
    .replace('WITH_', '')
    .replace(/AES_(\d+)_(CBC_)?/, 'AES$1_')
    .replace('CHACHA20_POLY1305_SHA256', 'CHACHA20_POLY1305')
    .replaceAll('_', '-');

/** Whose certificate is presented, and whose callers may connect. */
interface Presented {
  readonly leaf: string;
  /** @default `leaf` */
  readonly callers?: string;
}

/** Presents the certificate of a service, and trusts the roots of the mesh and of peered clusters. */
export const meshContext = (
  { leaf, callers = leaf }: Presented,
  state: CommonState,
  parameters: TlsParameters | null | undefined,
): Message => ({
  tlsParams: tlsParameters(parameters ?? {}),
  tlsCertificateSdsSecretConfigs: [secretNamed(leafName(leaf), state)],
  validationContextSdsSecretConfig: secretNamed(callersName(callers), state),
});

/**
 * How callers name a port in the handshake (ALPN), in lower case. Gateways pass it on, also those that do not know the port. Proxies never
 * choose it: they agree on a protocol behind it.
 */
export const portProtocol = (port: string): string => `port~${port}`;

/** By itself, Envoy offers TLS 1.2 at most: where either side asks for 1.3, no connection would come about. */
function outgoingParameters({ mesh }: CommonState): Message {
  const { Incoming, Outgoing } = mesh?.TLS ?? {};
  const parameters = tlsParameters(Outgoing ?? {});
  const needsNewest = [Incoming, Outgoing].some((one) => one?.TLSMinVersion === 'TLSv1_3');
  return needsNewest && !parameters['tlsMaximumProtocolVersion']
    ? { ...parameters, tlsMaximumProtocolVersion: 'TLSv1_3' }
    : parameters;
}

/** TLS to an instance of another service, which must prove that it is one. */
export function upstreamTls(
  target: Pick<UpstreamTarget, 'sni' | 'spiffeIds' | 'peer' | 'trustDomain' | 'port'>,
  state: CommonState,
  protocol = '',
): Message {
  const matchTypedSubjectAltNames = target.spiffeIds.map((exact) => ({ sanType: 'URI', matcher: { exact } }));
  const common = {
    tlsParams: outgoingParameters(state),
    tlsCertificateSdsSecretConfigs: [secretNamed(leafName(state.identity), state)],
    combinedValidationContext: {
      defaultValidationContext: { matchTypedSubjectAltNames },
      validationContextSdsSecretConfig: secretNamed(rootsName(target), state),
    },
    alpnProtocols: target.port ? [portProtocol(target.port), ...(ALPN[protocol] ?? [])] : undefined,
  };
  return clientTls(common, target.sni);
}

export const clientTls = (commonTlsContext: Message | undefined, sni: string | undefined): Message =>
  extension('tls', `${TLS}.UpstreamTlsContext`, { commonTlsContext, sni });

/** Callers must have a certificate of the mesh. Whether they may connect is decided by a filter. */
export const inboundTls = (state: CommonState, callers: string = state.identity): Message =>
  serverTls(meshContext({ leaf: state.identity, callers }, state, state.mesh?.TLS?.Incoming), {
    protocol: state.protocol,
    needsClientCertificate: true,
  });

interface ServerOptions {
  /** What clients may choose in the handshake. */
  readonly protocol?: string;
  readonly needsClientCertificate: boolean;
}

export const serverTls = (common: Message, { protocol = '', needsClientCertificate }: ServerOptions): Message =>
  extension('tls', `${TLS}.DownstreamTlsContext`, {
    commonTlsContext: { ...common, alpnProtocols: ALPN[protocol] },
    requireClientCertificate: needsClientCertificate,
  });

const ALPN: Readonly<Record<string, readonly string[]>> = {
  http: ['http/1.1'],
  http2: ['h2', 'http/1.1'],
  grpc: ['h2', 'http/1.1'],
};
