import { toWrite, type Requirement } from '@tribune/acl';
import type { RequestedCertificate } from '@tribune/formats/x509';
import { messageOf } from '@tribune/platform';
import {
  agentIdentity,
  gatewayIdentity,
  identifiedName,
  partitionOfName,
  readIdentity,
  serverIdentity,
  serviceIdentity,
  type SpiffeId,
} from '@tribune/model';
import { ApiError } from '@tribune/protocol';
import { DEFAULT_TENANT, isQualified, qualify } from '@tribune/tenancy';
import type { MeshIdentity } from './mesh-certificate';

export interface RequestedIdentity extends MeshIdentity {
  /** PEM. */
  readonly publicKey: string;
  /** What the token needs to get it. */
  readonly requirement: Requirement;
}

/** Where certificates are issued. */
interface Place {
  readonly datacenter: string;
  readonly trustDomain: string;
  /** Whether namespaces and admin partitions are enabled. */
  readonly hasTenants?: boolean;
}

/** Reads a request for a certificate (PKCS #10, PEM). The errors are Consul's. */
export function requestedIdentity(request: string, place: Place): RequestedIdentity {
  if (request === '') throw refused('CSR is required');
  const { publicKey, uris, emailAddresses, dnsNames, ipAddresses } = read(request);
  const [uri = ''] = uris;
  if (uris.length !== 1) throw refused(`CSR SAN contains an invalid number of URIs: ${uris.length}`);
  if (emailAddresses.length > 0) throw refused('CSR SAN does not allow specifying email addresses');
  const id = readIdentity(uri);
  if (!id) throw refused(`SPIFFE ID is not in the expected format: ${uri}`);
  return { ...identityOf(id, place), publicKey, dnsNames, ipAddresses };
}

function read(request: string): RequestedCertificate {
  // Few servers get such requests, and the reader is large.
  const { readRequest } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
  try {
    return readRequest(request);
  } catch (error) {
    throw refused(messageOf(error));
  }
}

function identityOf(id: SpiffeId, place: Place): Pick<RequestedIdentity, 'uri' | 'requirement'> {
  const { datacenter, trustDomain, hasTenants = false } = place;
  const name = hasTenants ? identifiedName(id) : qualify(DEFAULT_TENANT, id.name);
  if (name === undefined || isQualified(id.name))
    throw refused('SPIFFE ID in CSR has an invalid partition, namespace or name');
  // Agents ask before they know the trust domain.
  if (id.kind === 'agent')
    return { uri: agentIdentity(trustDomain, id.datacenter, name), requirement: toWrite.node(name) };
  if (id.kind === 'authority') throw refused('SPIFFE ID in CSR must be a service, mesh-gateway, or agent ID');
  if (!hasTenants && (id.namespace !== 'default' || id.partition !== 'default'))
    throw refused(
      `Non default partition or namespace is supported in Enterprise only. Provided namespace is ${id.namespace} and partition is ${id.partition}`,
    );
  if (id.datacenter !== datacenter)
    throw refused(`SPIFFE ID in CSR from a different datacenter: ${id.datacenter}, we are ${datacenter}`);
  if (id.trustDomain.toLowerCase() !== trustDomain)
    throw refused(`SPIFFE ID in CSR from a different trust domain: ${id.trustDomain}, we are ${trustDomain}`);
  switch (id.kind) {
    case 'service':
      return { uri: serviceIdentity(trustDomain, datacenter, name), requirement: toWrite.service(name) };
    case 'mesh-gateway':
      return { uri: gatewayIdentity(trustDomain, datacenter, partitionOfName(name)), requirement: toWrite.mesh(name) };
    case 'server':
      return { uri: serverIdentity(trustDomain, datacenter), requirement: toWrite.acl() };
  }
}

const refused = (sentence: string): ApiError => new ApiError({ code: 'INVALID_ARGUMENT', field: 'csr' }, sentence);
