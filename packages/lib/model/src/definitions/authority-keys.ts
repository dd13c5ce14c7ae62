import { AUTHORITY_PROVIDERS, type AuthorityProvider } from '../certificate-authority';

const OF_ALL = [
  ...['LeafCertTTL', 'IntermediateCertTTL', 'RootCertTTL', 'CSRMaxPerSecond', 'CSRMaxConcurrent'],
  ...['PrivateKeyType', 'PrivateKeyBits', 'SkipValidate', 'DisableCrossSigning', 'test_state'],
  // Clients still send it, although Consul has dropped it.
  'RotationPeriod',
];

const OF_PROVIDER: Readonly<Record<AuthorityProvider, readonly string[]>> = {
  consul: ['PrivateKey', 'RootCert'],
  vault: [
    ...['Address', 'Token', 'AuthMethod', 'auth_method', 'Namespace', 'RootPKIPath', 'RootPKINamespace'],
    ...['CAFile', 'CAPath', 'CertFile', 'KeyFile', 'TLSServerName', 'TLSSkipVerify'],
    // Consul requires the path. The servers hold the intermediate here.
    ...['IntermediatePKIPath', 'IntermediatePKINamespace'],
  ],
  'aws-pca': ['ExistingARN', 'DeleteOnExit'],
};

const OF_AUTH_METHOD = ['Type', 'MountPath', 'mount_path', 'Params'];

const isAmong = (names: readonly string[], name: string): boolean =>
  names.some((one) => one.toLowerCase() === name.toLowerCase());

/** Returns why this key of a CA's `Config` would have no effect, as the rest of a sentence that begins with its name. */
export function authorityKeyProblem(provider: string, name: string, value: unknown): string | undefined {
  if (isAmong(OF_ALL, name)) return undefined;
  const owner = AUTHORITY_PROVIDERS.find((one) => isAmong(OF_PROVIDER[one], name));
  if (!owner) return 'is no setting of a certificate authority';
  // Templates leave the settings that they do not need empty.
  if (!value || value === 'false') return undefined;
  if (owner !== provider) return `belongs to the provider ${owner}, but the provider is ${provider}`;
  if (isAmong(['DeleteOnExit'], name)) return 'is not supported, because the servers never delete a private CA';
  return isAmong(['AuthMethod', 'auth_method'], name) ? authMethodProblem(value) : undefined;
}

/** HCL makes a list of a block. */
function authMethodProblem(value: unknown): string | undefined {
  const names = [value].flat().flatMap((one) => (typeof one === 'object' && one ? Object.keys(one) : []));
  const unknown = names.find((name) => !isAmong(OF_AUTH_METHOD, name));
  return unknown === undefined ? undefined : `has the unknown member ${JSON.stringify(unknown)}`;
}
