import { activeRoot, certificateRootOf } from '@tribune/mesh';
import { shortSerialNumber, trustDomainOf, type CertificateRoot } from '@tribune/model';
import type { EntryRow } from '@tribune/state-store';

const DAY_MS = 86_400_000;

/** A root as Consul prints it. */
const rootJson = (root: CertificateRoot, { createIndex, modifyIndex }: EntryRow, isActive: boolean, nowMs: number) => ({
  ID: root.id,
  Name: root.name,
  SerialNumber: shortSerialNumber(root),
  SigningKeyID: root.signingKeyId,
  ExternalTrustDomain: root.clusterId,
  NotBefore: root.notBefore,
  NotAfter: root.notAfter,
  DaysRemaining: Math.floor((Date.parse(root.notAfter) - nowMs) / DAY_MS),
  RootCert: root.certificate,
  IntermediateCerts: root.intermediates?.length ? root.intermediates : null,
  Active: isActive,
  PrivateKeyType: root.keyType,
  PrivateKeyBits: root.keyBits,
  CreateIndex: createIndex,
  ModifyIndex: modifyIndex,
});

/** `rows` are entries of roots; one of them is active. */
export function rootsJson(rows: readonly EntryRow[], nowMs: number): Record<string, unknown> {
  const active = activeRoot(rows);
  return {
    ActiveRootID: active?.id ?? '',
    TrustDomain: active ? trustDomainOf(active) : '',
    Roots: rows.map((row) => rootJson(certificateRootOf(row), row, row.name === active?.id, nowMs)),
  };
}
