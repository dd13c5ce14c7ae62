import type { PlainObject } from '@tribune/formats/hcl';
import { AUTHORITY_PROVIDERS, authorityKeyProblem, authorityProblem, type AuthorityProvider } from '@tribune/model';
import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { isObject } from '../schema/kinds';
import type { Report } from './addresses';

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** What the configuration files call the settings of the HTTP API. Both spellings are accepted, as in Consul. */
const NAMES: Readonly<Record<string, string>> = {
  private_key: 'PrivateKey',
  root_cert: 'RootCert',
  private_key_type: 'PrivateKeyType',
  private_key_bits: 'PrivateKeyBits',
  leaf_cert_ttl: 'LeafCertTTL',
  intermediate_cert_ttl: 'IntermediateCertTTL',
  root_cert_ttl: 'RootCertTTL',
  csr_max_per_second: 'CSRMaxPerSecond',
  csr_max_concurrent: 'CSRMaxConcurrent',
  address: 'Address',
  token: 'Token',
  auth_method: 'AuthMethod',
  root_pki_path: 'RootPKIPath',
  root_pki_namespace: 'RootPKINamespace',
  intermediate_pki_path: 'IntermediatePKIPath',
  intermediate_pki_namespace: 'IntermediatePKINamespace',
  namespace: 'Namespace',
  ca_file: 'CAFile',
  ca_path: 'CAPath',
  cert_file: 'CertFile',
  key_file: 'KeyFile',
  tls_server_name: 'TLSServerName',
  tls_skip_verify: 'TLSSkipVerify',
  existing_arn: 'ExistingARN',
  delete_on_exit: 'DeleteOnExit',
  rotation_period: 'RotationPeriod',
};

/** As in Consul, the service mesh is on unless it is switched off. */
export const isConnectEnabled = (given: DecodedAgent): boolean =>
  given.connect.enabled ?? problemOf(authorityIn(given)) === undefined;

/** `connect`, as far as it concerns the certificate authority. Undefined when Connect is off. */
export function readCertificateAuthority(given: DecodedAgent, report: Report): AgentConfig['certificateAuthority'] {
  // Certificates for agents come from the same authority.
  const isNeeded = given.auto_encrypt.allow_tls || given.auto_config.authorization.enabled;
  const authority = authorityIn(given);
  if (isNeeded || given.connect.enabled !== false) reportKeys(given, authority.provider, report);
  if (!isNeeded && !isConnectEnabled(given)) return undefined;
  const problem = problemOf(authority);
  if (problem !== undefined) report(...problem);
  return isNeeded ? { ...authority, signsAgents: true } : authority;
}

/** Nobody has asked for the mesh, so that an authority that cannot work is no reason to refuse the configuration. */
export function authorityWarnings(given: DecodedAgent): readonly string[] {
  const problem = given.connect.enabled === undefined ? problemOf(authorityIn(given)) : undefined;
  const obsolete = keysIn(given).filter(({ apiName }) => apiName === 'RotationPeriod');
  return [
    ...(problem === undefined ? [] : [`the service mesh is off: ${problem.join(': ')}`]),
    ...obsolete.map(({ name }) => `connect.ca_config.${name}: ignored, Consul has dropped it, too`),
  ];
}

function reportKeys(given: DecodedAgent, provider: AuthorityProvider, report: Report): void {
  for (const { name, apiName, value } of keysIn(given)) {
    const problem = authorityKeyProblem(provider, apiName, value);
    if (problem !== undefined) report(`connect.ca_config.${name}`, problem);
  }
}

interface GivenAuthority {
  readonly clusterId: string | undefined;
  readonly provider: AuthorityProvider;
  readonly config: PlainObject;
}

function authorityIn(given: DecodedAgent): GivenAuthority {
  const { cluster_id, ClusterID = cluster_id } = settingsIn(given);
  const clusterId = typeof ClusterID === 'string' && ClusterID !== '' ? ClusterID : undefined;
  return {
    clusterId,
    provider: AUTHORITY_PROVIDERS.find((one) => one === given.connect.ca_provider.toLowerCase()) ?? 'consul',
    config: Object.fromEntries(keysIn(given).map(({ apiName, value }) => [apiName, value])),
  };
}

/** The key and what is wrong with it. */
function problemOf({ clusterId, ...authority }: GivenAuthority): readonly [key: string, message: string] | undefined {
  if (clusterId !== undefined && !UUID.test(clusterId)) return ['connect.ca_config.cluster_id', 'must be a UUID'];
  const problem = authorityProblem(authority);
  return problem === undefined ? undefined : ['connect.ca_config', problem];
}

const settingsIn = ({ connect }: DecodedAgent): PlainObject => (isObject(connect.ca_config) ? connect.ca_config : {});

/** The cluster ID is no setting of the provider. */
const keysIn = (given: DecodedAgent): readonly { name: string; apiName: string; value: PlainObject[string] }[] =>
  Object.entries(settingsIn(given))
    .filter(([name, value]) => value !== null && name !== 'cluster_id' && name !== 'ClusterID')
    .map(([name, value]) => ({ name, apiName: Object.hasOwn(NAMES, name) ? NAMES[name]! : name, value }));
