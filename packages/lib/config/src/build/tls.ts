import {
  hasEcdhCurve,
  isCipherSuite,
  isEcdhCurve,
  tlsDefaults,
  type TlsSettings,
  type TlsVersion,
} from '@tribune/platform';
import { serverNameOf } from '@tribune/model';
import type { AgentConfig } from '../agent-config';
import { canServePeers } from '../plan/layout';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';
import { clusterCaWarnings, withClusterCa } from './cluster-ca';

type Stanza = DecodedAgent['tls'];
type Protocol = Stanza['defaults'];

const VERSIONS: Readonly<Record<string, TlsVersion>> = {
  TLS_AUTO: 'TLSv1.2',
  TLSv1_0: 'TLSv1',
  TLSv1_1: 'TLSv1.1',
  TLSv1_2: 'TLSv1.2',
  TLSv1_3: 'TLSv1.3',
};
/** Of `tls_min_version` outside `tls`. */
const EARLIER_VERSIONS: Readonly<Record<string, string>> = {
  '': 'TLS_AUTO',
  tls10: 'TLSv1_0',
  tls11: 'TLSv1_1',
  tls12: 'TLSv1_2',
  tls13: 'TLSv1_3',
};

/** The settings of each protocol. */
export function buildTls(given: DecodedAgent, report: Report): AgentConfig['tls'] {
  const stanza = withOlderKeys(given);
  checkStanza(stanza, report);
  const { defaults, internal_rpc: rpc, https, grpc } = stanza;
  const settingsOf = (name: string, protocol: Protocol): TlsSettings => ({
    ...commonSettings(name, protocol, defaults, report),
    serverName:
      given.pieces['catalog-api'].server_name ||
      serverNameOf(given.datacenter.toLowerCase(), given.domain.replace(/\.$/, '')),
  });
  const verifyServerHostname = rpc.verify_server_hostname ?? defaults.verify_server_hostname ?? false;
  const internalRpc = settingsOf('internal_rpc', rpc);
  const takesIssued = given.auto_encrypt.tls || given.auto_config.enabled;
  const tls = {
    internalRpc: {
      ...internalRpc,
      takesIssued,
      verifyServerHostname,
      // Names can only be checked with TLS.
      verifyOutgoing: internalRpc.verifyOutgoing || verifyServerHostname,
      handshakeTimeoutMs: given.limits.rpc_handshake_timeout,
    },
    https: { ...settingsOf('https', https), takesIssued, handshakeTimeoutMs: given.limits.https_handshake_timeout },
    // Agents make no connections of their own to the public gRPC API.
    grpc: {
      ...settingsOf('grpc', grpc),
      verifyOutgoing: false,
      takesIssued: (takesIssued && grpc.use_auto_cert === true) || issuesOwn(given, settingsOf('grpc', grpc)),
    },
  };
  return given.cluster_ca ? withClusterCa(given, tls, report) : tls;
}

/** A server gets a certificate for gRPC from its own authority. */
const issuesOwn = (given: DecodedAgent, { certFile }: TlsSettings): boolean =>
  canServePeers(given) && (given.ports.grpc_tls ?? -1) > 0 && certFile === '';

/** Consul's sentences for values of older keys. The keys themselves have theirs, as all retired ones. */
export function tlsWarnings(given: DecodedAgent): readonly string[] {
  const { tls_min_version: version, tls_prefer_server_cipher_suites: preferred } = given;
  const newer = version === undefined ? undefined : EARLIER_VERSIONS[version];
  return [
    ...(newer ? [`'tls_min_version' value '${version}' is deprecated, please specify '${newer}' instead`] : []),
    ...(curvesIn(given).some((name) => isEcdhCurve(name) && !hasEcdhCurve(name)) ? [POST_QUANTUM] : []),
    ...(preferred === null ? [] : ["The 'tls_prefer_server_cipher_suites' field is deprecated and will be ignored."]),
    ...clusterCaWarnings(given),
  ];
}

const POST_QUANTUM = 'tls_ecdh_curves: X25519MLKEM768 is left out, as it needs a Node with OpenSSL 3.5';

const namesIn = (text = ''): readonly string[] =>
  text
    .split(',')
    .map((name) => name.trim())
    .filter(Boolean);

const curvesIn = ({ tls }: DecodedAgent): readonly string[] =>
  Object.values(tls).flatMap((stanza) => namesIn(stanza.tls_ecdh_curves));

/** The older keys are used where the newer ones are not given. */
function withOlderKeys({ tls, ...given }: DecodedAgent): Stanza {
  const { defaults, internal_rpc: rpc, https, grpc } = tls;
  const version = given.tls_min_version;
  const older = {
    ca_file: given.ca_file,
    ca_path: given.ca_path,
    cert_file: given.cert_file,
    key_file: given.key_file,
    tls_min_version: version === undefined ? undefined : (EARLIER_VERSIONS[version] ?? version),
    tls_cipher_suites: given.tls_cipher_suites,
    verify_incoming: given.verify_incoming,
    verify_outgoing: given.verify_outgoing,
  };
  const overrides = Object.entries(defaults).filter(([, value]) => value !== undefined);
  return {
    defaults: { ...defaults, ...older, ...Object.fromEntries(overrides) },
    internal_rpc: {
      ...rpc,
      verify_incoming: rpc.verify_incoming ?? given.verify_incoming_rpc,
      verify_server_hostname: rpc.verify_server_hostname ?? given.verify_server_hostname,
    },
    https: { ...https, verify_incoming: https.verify_incoming ?? given.verify_incoming_https },
    // `verify_incoming` is older than the check of certificates on this port, and never applied to it.
    grpc: {
      ...grpc,
      verify_incoming: grpc.verify_incoming ?? (given.verify_incoming === undefined ? undefined : false),
    },
  };
}

/** Settings where Consul does not allow them, because they would have no effect. */
function checkStanza({ defaults, internal_rpc: rpc, https, grpc }: Stanza, report: Report): void {
  if (grpc.verify_outgoing !== undefined)
    report('tls.grpc.verify_outgoing', 'verify_outgoing is not valid in the tls.grpc stanza');
  for (const [name, { verify_server_hostname }] of Object.entries({ grpc, https }))
    if (verify_server_hostname !== undefined)
      report(
        `tls.${name}.verify_server_hostname`,
        'verify_server_hostname is only valid in the tls.defaults and tls.internal_rpc stanzas',
      );
  for (const [name, { use_auto_cert }] of Object.entries({ defaults, internal_rpc: rpc, https }))
    if (use_auto_cert !== undefined)
      report(`tls.${name}.use_auto_cert`, 'use_auto_cert is only valid in the tls.grpc stanza');
}

function commonSettings(name: string, own: Protocol, defaults: Protocol, report: Report): TlsSettings {
  const key = (field: keyof Protocol): string => `tls.${own[field] === undefined ? 'defaults' : name}.${field}`;
  const versionText = own.tls_min_version ?? defaults.tls_min_version ?? '';
  const minVersion = versionText === '' ? 'TLSv1.2' : VERSIONS[versionText];
  if (!minVersion)
    report(
      key('tls_min_version'),
      `invalid TLS version: no matching TLS version found for ${versionText}, please specify one of [${Object.keys(VERSIONS).join(', ')}]`,
    );
  return {
    ...tlsDefaults,
    caFile: own.ca_file ?? defaults.ca_file ?? '',
    caPath: own.ca_path ?? defaults.ca_path ?? '',
    certFile: own.cert_file ?? defaults.cert_file ?? '',
    keyFile: own.key_file ?? defaults.key_file ?? '',
    verifyIncoming: own.verify_incoming ?? defaults.verify_incoming ?? false,
    verifyOutgoing: own.verify_outgoing ?? defaults.verify_outgoing ?? false,
    minVersion: minVersion ?? 'TLSv1.2',
    cipherSuites: cipherSuites(own, defaults, minVersion, (problem) => report(key('tls_cipher_suites'), problem)),
    ecdhCurves: ecdhCurves(own, defaults, (problem) => report(key('tls_ecdh_curves'), problem)),
  };
}

function cipherSuites(
  own: Protocol,
  defaults: Protocol,
  minVersion: TlsVersion | undefined,
  refuse: (problem: string) => void,
): readonly string[] {
  const isOwn = own.tls_cipher_suites !== undefined;
  const names = (own.tls_cipher_suites ?? defaults.tls_cipher_suites ?? '').trim().split(',').filter(Boolean);
  if (names.length === 0) return [];
  if (minVersion === 'TLSv1.3') {
    // Those of the defaults do not concern a protocol with a later version of TLS.
    if (isOwn || defaults.tls_min_version === 'TLSv1_3') refuse('TLS 1.3 cipher suites are not configurable');
    return [];
  }
  const unknown = names.filter((name) => !isCipherSuite(name));
  if (unknown.length > 0)
    refuse(`invalid TLS cipher suites: no matching Consul Agent TLS cipher suite found for ${unknown.join(',')}`);
  return unknown.length > 0 ? [] : names;
}

function ecdhCurves(own: Protocol, defaults: Protocol, refuse: (problem: string) => void): readonly string[] {
  const names = namesIn(own.tls_ecdh_curves ?? defaults.tls_ecdh_curves);
  const unknown = names.filter((name) => !isEcdhCurve(name));
  if (unknown.length > 0) refuse(`invalid TLS curves: no matching curve found for ${unknown.join(',')}`);
  const usable = names.filter((name) => isEcdhCurve(name) && hasEcdhCurve(name));
  if (unknown.length === 0 && names.length > 0 && usable.length === 0) refuse('this Node has none of these curves');
  return usable;
}
