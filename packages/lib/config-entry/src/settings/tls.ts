const AUTOMATIC = 'TLS_AUTO';
/** From the oldest to the newest. */
const VERSIONS = ['TLSv1_0', 'TLSv1_1', 'TLSv1_2', 'TLSv1_3'];
const NAMES = [AUTOMATIC, ...VERSIONS];
/** Minimum versions with which the cipher suites can be chosen. */
const WITH_CIPHER_SUITES = ['', AUTOMATIC, 'TLSv1_0', 'TLSv1_1', 'TLSv1_2'];

/** Suites that Envoy knows. */
const CIPHER_SUITES = new Set([
  'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256',
  'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256',
  'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
  'TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256',
  'TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA',
  'TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA',
  'TLS_RSA_WITH_AES_128_GCM_SHA256',
  'TLS_RSA_WITH_AES_128_CBC_SHA',
  'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384',
  'TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384',
  'TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA',
  'TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA',
  'TLS_RSA_WITH_AES_256_GCM_SHA384',
  'TLS_RSA_WITH_AES_256_CBC_SHA',
]);

export interface TlsVersions {
  readonly min: string;
  readonly max: string;
  readonly cipherSuites: readonly string[] | null;
}

export function tlsProblem({ min, max, cipherSuites }: TlsVersions): string | undefined {
  const unknown = [min, max].find((version) => version !== '' && !NAMES.includes(version));
  if (unknown !== undefined)
    return `no matching TLS version found for ${unknown}, please specify one of [${NAMES.join(', ')}]`;
  // An automatic version cannot be compared.
  if (VERSIONS.includes(max) && VERSIONS.indexOf(max) < VERSIONS.indexOf(min))
    return `configuring max version ${max} less than the configured min version ${min} is invalid`;
  if (!cipherSuites?.length) return undefined;
  if (!WITH_CIPHER_SUITES.includes(min))
    return `configuring CipherSuites is only applicable to connections negotiated with TLS 1.2 or earlier, TLSMinVersion is set to ${min}`;
  const unmatched = cipherSuites.filter((suite) => !CIPHER_SUITES.has(suite));
  return unmatched.length === 0 ? undefined : `no matching Envoy TLS cipher suite found for ${unmatched.join(',')}`;
}

/** Key exchanges that Envoy knows. The first one also resists quantum computers. */
const CURVES = ['X25519MLKEM768', 'X25519', 'P-256', 'P-384', 'P-521'];

export function curvesProblem(curves: readonly string[] | null, min: string): string | undefined {
  if (!curves?.length) return undefined;
  if (min === 'TLSv1_0' || min === 'TLSv1_1')
    return `configuring ECDHCurves needs TLS 1.2 or later, TLSMinVersion is set to ${min}`;
  const unmatched = curves.filter((one) => !CURVES.includes(one));
  return unmatched.length === 0
    ? undefined
    : `no matching ECDH curve found for ${unmatched.join(',')}, please specify some of [${CURVES.join(', ')}]`;
}
