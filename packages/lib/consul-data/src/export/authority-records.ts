import { createHash, X509Certificate } from 'node:crypto';
import { subjectKeyIdOf } from '@tribune/formats/x509';
import {
  AUTHORITY_CONFIGURATION,
  authoritySettings,
  CERTIFICATE_ROOT,
  shortSerialNumber,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { anything, flag, integers, list, map, structure, text, texts, time } from '../forms/form';
import { CERTIFICATE_RECORD } from '../state/consul-certificates';
import { raftIndexOf, recordOf, type Exported } from './snapshot-record';

const INDEXES = integers('CreateIndex', 'ModifyIndex');

const rootForm = structure({
  ...texts('ID', 'Name', 'SigningKeyID', 'ExternalTrustDomain', 'RootCert', 'PrivateKeyType'),
  ...integers('SerialNumber', 'PrivateKeyBits'),
  Active: flag,
  NotBefore: time,
  NotAfter: time,
  RotatedOutAt: time,
  IntermediateCerts: list(text),
  ...INDEXES,
});

const providerForm = structure({ ...texts('ID', 'PrivateKey', 'RootCert', 'IntermediateCert'), ...INDEXES });

const configurationForm = structure({
  ...texts('ClusterID', 'Provider'),
  Config: map(anything),
  ForceWithoutCrossSigning: flag,
  ...INDEXES,
});

type Configuration = Pick<AuthorityConfiguration, 'provider' | 'config' | 'forceWithoutCrossSigning'>;

const rootOf = (row: EntryRow): CertificateRoot => JSON.parse(row.value) as CertificateRoot;

export function* authorityRecords({ entries }: ReadTables): Generator<Exported> {
  const roots = entries.ofKind(CERTIFICATE_ROOT);
  const active = roots.map(rootOf).find(({ isActive }) => isActive);
  if (!active) return;
  const signerRow = entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
  const signer = signerRow && (JSON.parse(signerRow.value) as SigningAuthority);
  const stored = entries.get(AUTHORITY_CONFIGURATION.kind, AUTHORITY_CONFIGURATION.name);
  if (!stored && signer?.provider !== undefined) {
    yield* roots.map((row) => rootRecord(row));
    return yield { what: 'CA settings from configuration files', name: `set cluster_id to ${active.clusterId}` };
  }
  const configuration = stored ? (JSON.parse(stored.value) as Configuration) : defaultConfiguration(active);
  const isBuiltIn = configuration.provider === 'consul' && signer !== undefined;
  const isRootItself = signer?.certificate.trim() === active.certificate.trim();
  const intermediate = isBuiltIn && !isRootItself && !isSelfSigned(signer.certificate) ? signer.certificate : undefined;
  yield* roots.map((row) => rootRecord(row, intermediate));
  if (isBuiltIn) {
    yield recordOf(CERTIFICATE_RECORD.provider, providerForm, {
      ID: providerId(configuration, intermediate === undefined),
      PrivateKey: signer.privateKey,
      RootCert: intermediate === undefined ? signer.certificate : active.certificate,
      IntermediateCert: intermediate,
      ...raftIndexOf(signerRow!),
    });
  }
  if (configuration.provider === 'aws-pca') yield { what: 'the ARNs of the AWS Private CA (set ExistingARN)' };
  yield recordOf(CERTIFICATE_RECORD.configuration, configurationForm, {
    ClusterID: active.clusterId,
    Provider: configuration.provider,
    Config: configuration.config,
    ForceWithoutCrossSigning: configuration.forceWithoutCrossSigning,
    ...raftIndexOf(stored ?? roots[0]!),
  });
}

/** Settings that are only in configuration files are no part of the state. Without a stored configuration, Consul would choose a new trust domain. */
const defaultConfiguration = ({ keyType, keyBits }: CertificateRoot): Configuration => ({
  provider: 'consul',
  config: { LeafCertTTL: '72h', IntermediateCertTTL: '8760h', PrivateKeyType: keyType, PrivateKeyBits: keyBits },
  forceWithoutCrossSigning: false,
});

/** A secondary datacenter signs with an `intermediate`, which Consul replaces unless the active root has it in its chain and names its key. */
function rootRecord(row: EntryRow, intermediate?: string): Buffer {
  const root = rootOf(row);
  const chain = root.intermediates ?? [];
  const isMissing = root.isActive && intermediate && !chain.some((known) => known.trim() === intermediate.trim());
  return recordOf(CERTIFICATE_RECORD.root, rootForm, {
    ID: root.id,
    Name: root.name,
    SerialNumber: shortSerialNumber(root),
    SigningKeyID: root.isActive && intermediate ? subjectKeyIdOf(intermediate) : root.signingKeyId,
    ExternalTrustDomain: root.clusterId,
    NotBefore: root.notBefore,
    NotAfter: root.notAfter,
    RootCert: root.certificate,
    IntermediateCerts: isMissing ? [...chain, intermediate] : root.intermediates,
    Active: root.isActive,
    RotatedOutAt: root.rotatedOutAt,
    PrivateKeyType: root.keyType,
    PrivateKeyBits: root.keyBits,
    ...raftIndexOf(row),
  });
}

function isSelfSigned(pem: string): boolean {
  const certificate = new X509Certificate(pem);
  return certificate.verify(certificate.publicKey);
}

/** Consul finds its key under a hash of these settings. Under any other ID it would create a new key. */
function providerId({ config }: Configuration, isPrimary: boolean): string {
  const { privateKey, rootCertificate, keyType, keyBits } = authoritySettings(config);
  const hash = createHash('sha256').update([privateKey, rootCertificate, keyType, keyBits, isPrimary].join(','));
  return hash.digest('hex').replace(/..(?!$)/g, '$&:');
}
