import {
  certificateHosts,
  fileSystemCertificate,
  inlineCertificate,
  type BoundApiGateway,
  type Entries,
} from '@tribune/config-entry';
import { resourceName } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

type Reference = NonNullable<NonNullable<BoundApiGateway['Listeners']>[number]['Certificates']>[number];

/** A certificate that an operator provides for clients outside of the mesh. */
export interface ListenerCertificate {
  readonly name: string;
  /** Hosts for which it is used where there are several. */
  readonly hosts: readonly string[];
  /** PEM, or paths of files on the machine of the gateway. */
  readonly source: 'inline' | 'file';
  readonly certificate: string;
  readonly privateKey: string;
}

/** @param taken hosts that have another certificate */
export function listenerCertificates(
  references: readonly Reference[],
  entries: Entries,
  taken: readonly string[],
): readonly ListenerCertificate[] {
  const all = references.flatMap(({ Kind, Name }) =>
    Kind === inlineCertificate.kind ? inline(Name, entries) : inFiles(Name, entries),
  );
  const hosts = [...taken, ...all.flatMap((one) => one.hosts)];
  const isUnique = (host: string): boolean => hosts.indexOf(host) === hosts.lastIndexOf(host);
  return all.length === 1 ? all : all.map((one) => ({ ...one, hosts: one.hosts.filter(isUnique) }));
}

function inline(name: StoredName, entries: Entries): readonly ListenerCertificate[] {
  const entry = entries.get(inlineCertificate, name);
  if (!entry) return [];
  const { Certificate: certificate, PrivateKey: privateKey } = entry;
  return [
    {
      name: resourceName(name),
      hosts: [...new Set(certificateHosts(entry))],
      source: 'inline',
      certificate,
      privateKey,
    },
  ];
}

function inFiles(name: StoredName, entries: Entries): readonly ListenerCertificate[] {
  const entry = entries.get(fileSystemCertificate, name);
  if (!entry) return [];
  return [
    {
      name: resourceName(name),
      hosts: [],
      source: 'file',
      certificate: entry.Certificate,
      privateKey: entry.PrivateKey,
    },
  ];
}
