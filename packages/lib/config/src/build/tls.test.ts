import { hasEcdhCurve } from '@tribune/platform';
import { parseFlags } from '../load/flags';
import { loadConfig } from '../load-config';
import { ConfigError } from '../schema/problem';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1', '-hcl', hcl]), machine);
const problemsOf = (hcl: string): readonly string[] => {
  try {
    load(hcl);
  } catch (error) {
    return (error as ConfigError).detail.problems.map(({ message }) => message);
  }
  return [];
};
const FILES = 'ca_file = "ca" cert_file = "cert" key_file = "key"';

describe('the tls stanza', () => {
  test('each protocol takes what it does not have from the defaults', () => {
    const { tls } = load(`datacenter = "East" domain = "lan." tls {
      defaults { ${FILES} verify_incoming = true verify_outgoing = true tls_min_version = "TLSv1_3" }
      https { verify_incoming = false ca_file = "" tls_min_version = "TLSv1_2" }
    }`);
    expect(tls.internalRpc).toMatchObject({
      ...{ caFile: 'ca', certFile: 'cert', keyFile: 'key', serverName: 'server.east.lan' },
      ...{ verifyIncoming: true, verifyOutgoing: true, verifyServerHostname: false, minVersion: 'TLSv1.3' },
    });
    expect(tls.https).toMatchObject({ caFile: '', verifyIncoming: false, minVersion: 'TLSv1.2' });
    expect(tls.grpc).toMatchObject({ caFile: 'ca', verifyIncoming: true, verifyOutgoing: false });
  });

  test('to check the names of servers implies TLS to them', () => {
    const { tls } = load('tls { internal_rpc { verify_server_hostname = true } }');
    expect(tls.internalRpc).toMatchObject({ verifyServerHostname: true, verifyOutgoing: true });
  });

  test('older keys are used where newer ones are not given, and verify_incoming not for gRPC', () => {
    const { tls } = load(`${FILES} verify_incoming = true verify_incoming_https = false tls_min_version = "tls13"
      tls { defaults { ca_file = "newer" } }`);
    expect(tls.internalRpc).toMatchObject({
      caFile: 'newer',
      certFile: 'cert',
      verifyIncoming: true,
      minVersion: 'TLSv1.3',
    });
    expect([tls.https.verifyIncoming, tls.grpc.verifyIncoming]).toEqual([false, false]);
  });

  test('cipher suites of the defaults do not concern a protocol with TLS 1.3 only', () => {
    const suites = 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256';
    const { tls } = load(`tls { defaults { tls_cipher_suites = "${suites}" } https { tls_min_version = "TLSv1_3" } }`);
    expect([tls.grpc.cipherSuites, tls.https.cipherSuites]).toEqual([suites.split(','), []]);
  });

  test('curves that this Node lacks are left out, with a warning', () => {
    const config = load(
      'tls { defaults { tls_ecdh_curves = "X25519MLKEM768, X25519" } https { tls_ecdh_curves = "P-256" } }',
    );
    const isOld = !hasEcdhCurve('X25519MLKEM768');
    expect(config.tls.internalRpc.ecdhCurves).toEqual(isOld ? ['X25519'] : ['X25519MLKEM768', 'X25519']);
    expect(config.tls.https.ecdhCurves).toEqual(['P-256']);
    expect(config.warnings.filter((one) => one.startsWith('tls_ecdh_curves:'))).toHaveLength(isOld ? 1 : 0);
  });

  test.each([
    ['https { tls_ecdh_curves = "P-1" }', 'invalid TLS curves: no matching curve found for P-1'],
    ['grpc { verify_outgoing = true }', 'verify_outgoing is not valid in the tls.grpc stanza'],
    ['https { use_auto_cert = true }', 'use_auto_cert is only valid in the tls.grpc stanza'],
    [
      'grpc { verify_server_hostname = true }',
      'verify_server_hostname is only valid in the tls.defaults and tls.internal_rpc stanzas',
    ],
    [
      'https { tls_min_version = "SSLv3" }',
      'invalid TLS version: no matching TLS version found for SSLv3, please specify one of [TLS_AUTO, TLSv1_0, TLSv1_1, TLSv1_2, TLSv1_3]',
    ],
    [
      'https { tls_cipher_suites = "RC4" }',
      'invalid TLS cipher suites: no matching Consul Agent TLS cipher suite found for RC4',
    ],
    ['https { tls_min_version = "TLSv1_3" tls_cipher_suites = "RC4" }', 'TLS 1.3 cipher suites are not configurable'],
  ])('refuses %s', (stanza, problem) => expect(problemsOf(`tls { ${stanza} }`)).toEqual([problem]));
});

describe('the listeners with TLS', () => {
  const certificate = `tls { defaults { ${FILES} } }`;

  test('HTTPS is off unless it has a port', () => {
    expect(load(certificate).https).toEqual([]);
    expect(load(`${certificate} ports { https = 8501 }`).https).toEqual([{ host: '127.0.0.1', port: 8501 }]);
  });

  test('gRPC has port 8503 on servers with a certificate', () => {
    expect(load(`server = true ${certificate}`).grpcTls).toEqual([{ host: '127.0.0.1', port: 8503 }]);
    expect(load(certificate).grpcTls).toEqual([]);
    expect(load('server = true').grpcTls).toEqual([]);
  });

  test('where only ports.grpc is given, the operator must decide about ports.grpc_tls', () => {
    expect(problemsOf(`${certificate} ports { grpc = 8502 }`)).toEqual([
      expect.stringContaining('the `ports.grpc` listener no longer supports TLS. Use `ports.grpc_tls` instead.'),
    ]);
    expect(problemsOf(`${certificate} ports { grpc = 8502 grpc_tls = -1 }`)).toEqual([]);
  });
});
