/** Finds the gateways, proxies and certificate authorities that behave differently after 0.4.0. */
import {
  CERTIFICATE_ROOT,
  CONSUL_SERVICE_NAME,
  SIGNING_AUTHORITY,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';
import type { Running } from './running';

const READINESS_PORT = 8443;

export function plainTextPeering({ entries, services }: ReadTables): readonly string[] {
  if (!entries.ofKind('mesh').some(({ value }) => value.includes('"PeerThroughMeshGateways":true'))) return [];
  return [...services.rows()]
    .filter(({ service, meta }) => service === CONSUL_SERVICE_NAME && !meta?.['grpc_tls_port'])
    .map(
      ({ node }) =>
        `With PeerThroughMeshGateways, ${displayName(node)} will refuse to generate peering tokens until it has ports.grpc_tls.`,
    );
}

export function gatewaysOnOtherPorts({ services }: ReadTables): readonly string[] {
  const gateways = [...services.rows()].filter(
    ({ kind, port }) => kind === 'ingress-gateway' && port !== READINESS_PORT,
  );
  return [...new Set(gateways.map(({ service }) => displayName(service)))].map(
    (name) =>
      `The ingress gateway ${name} is not registered on port ${READINESS_PORT}. "connect envoy -proxy-id" will add its readiness listener only with -gateway=ingress or -address.`,
  );
}

export function drainedListeners({ entries, services }: ReadTables): readonly string[] {
  const settings = [
    ...entries.ofKind('proxy-defaults').map(({ value }) => value),
    ...[...services.rows()].map(({ proxy }) => JSON.stringify(proxy ?? {})),
  ];
  const hasTimeout = settings.some((text) => /"xds_fetch_timeout_ms"/i.test(text));
  return hasTimeout ? ['The listeners of proxies with xds_fetch_timeout_ms will drain once.'] : [];
}

function authorityIn({ entries }: ReadTables): SigningAuthority | undefined {
  const row = entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
  return row && (JSON.parse(row.value) as SigningAuthority);
}

export function promotedAuthority(tables: ReadTables, { isPrimary }: Running): readonly string[] {
  const authority = authorityIn(tables);
  if (!isPrimary || !authority || authority.provider !== undefined) return [];
  const roots = tables.entries.ofKind(CERTIFICATE_ROOT).map(({ value }) => JSON.parse(value) as CertificateRoot);
  if (roots.some(({ certificate }) => authority.certificate.trim().startsWith(certificate.trim()))) return [];
  return [
    'This datacenter still signs with the intermediate CA that it had as a secondary, so it will get a new root.',
  ];
}

export function vaultAuthority(tables: ReadTables): readonly string[] {
  if (authorityIn(tables)?.provider !== 'vault') return [];
  return [
    "Vault's CAPath will replace the system's CAs. If the root engine holds an intermediate, that will become the mesh's root at the next renewal.",
  ];
}
