import { X509Certificate } from 'node:crypto';
import { formatTime } from '@tribune/http-api';
import type { IssuedLeaf } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';

/** Whose certificate it is. */
export interface LeafOwner {
  /** The name of a service; '' for mesh gateways, which have one identity in a datacenter. */
  readonly service: StoredName;
  /** Names by which clients outside the mesh reach a gateway. @default none */
  readonly dnsNames?: readonly string[];
}

/** A certificate of the service mesh with its key. */
export interface Leaf {
  readonly service: string;
  /** The identity: `spiffe://…`. */
  readonly uri: string;
  /** PEM: the certificate, and those between it and a root. */
  readonly certificate: string;
  /** PEM. */
  readonly privateKey: string;
  /** Hexadecimal pairs with colons. */
  readonly serialNumber: string;
  /** RFC 3339, in UTC. */
  readonly validAfter: string;
  readonly validBefore: string;
  /** The root for which it was issued. */
  readonly rootId: string;
  /** Each certificate of an owner has a higher one than the last. */
  readonly index: number;
}

export function leafOf({ service }: LeafOwner, issued: IssuedLeaf, privateKey: string): Leaf {
  const parsed = new X509Certificate(issued.certificate);
  return {
    service,
    uri: /URI:([^,]+)/.exec(parsed.subjectAltName ?? '')?.[1] ?? '',
    certificate: issued.certificate,
    privateKey,
    serialNumber: (parsed.serialNumber.toLowerCase().match(/../g) ?? []).join(':'),
    validAfter: formatTime(Date.parse(parsed.validFrom)),
    validBefore: formatTime(Date.parse(parsed.validTo)),
    rootId: issued.rootId,
    index: issued.revision,
  };
}
