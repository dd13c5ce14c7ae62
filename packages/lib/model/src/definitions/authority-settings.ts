import { createPrivateKey, X509Certificate } from 'node:crypto';
import { formatGoDuration } from '@tribune/http-api';
import { messageOf } from '@tribune/platform';
import type { AuthorityConfiguration } from '../certificate-authority';
import { SettingValues } from './setting-values';
import { awsAuthoritySettings } from './aws-settings';
import { vaultSettings } from './vault-settings';

type Config = AuthorityConfiguration['config'];

/** How many certificates servers issue. */
export interface SigningRates {
  /** 0: no limit; then `concurrent` applies. */
  readonly perSecond: number;
  /** 0: no limit. */
  readonly concurrent: number;
}

/** What the `Config` of all providers says. */
export interface AuthoritySettings {
  readonly leafTtlMs: number;
  /** Of the authorities of other datacenters. */
  readonly intermediateTtlMs: number;
  readonly rootTtlMs: number;
  readonly rates: SigningRates;
  readonly keyType: 'ec' | 'rsa';
  readonly keyBits: number;
  /** PEM; '' for a new one. */
  readonly privateKey: string;
  readonly rootCertificate: string;
  /** False only in tests of clients. */
  readonly canCrossSign: boolean;
}

const HOUR_NS = 3_600e9;
const LEAF_TTL_NS = { min: HOUR_NS, max: 365 * 24 * HOUR_NS };
const INTERMEDIATE_TTL_MIN_NS = 3 * HOUR_NS;

/** Throws with Consul's sentences. */
export function authoritySettings(config: Config): AuthoritySettings {
  const values = new SettingValues(config);
  const leafNs = values.duration('LeafCertTTL', 72 * HOUR_NS);
  const intermediateNs = values.duration('IntermediateCertTTL', 365 * 24 * HOUR_NS);
  const rootNs = values.duration('RootCertTTL', 10 * 365 * 24 * HOUR_NS);
  const settings = {
    leafTtlMs: leafNs / 1e6,
    intermediateTtlMs: intermediateNs / 1e6,
    rootTtlMs: rootNs / 1e6,
    rates: { perSecond: values.number('CSRMaxPerSecond', 50), concurrent: values.number('CSRMaxConcurrent', 0) },
    keyType: values.text('PrivateKeyType', 'ec') as AuthoritySettings['keyType'],
    keyBits: values.number('PrivateKeyBits', 256),
    privateKey: values.text('PrivateKey', ''),
    rootCertificate: values.text('RootCert', ''),
    canCrossSign: !values.flag('DisableCrossSigning'),
  };
  const problem =
    (settings.rootCertificate !== '' && settings.privateKey === ''
      ? 'must provide a private key when providing a root cert'
      : undefined) ??
    (values.flag('SkipValidate') ? undefined : ttlProblem(leafNs, intermediateNs, rootNs)) ??
    keyProblem(settings);
  if (problem !== undefined) throw new Error(problem);
  return settings;
}

/** Leaves and intermediates are renewed after half of their time, so each must be valid for longer than those below it. */
function ttlProblem(leafNs: number, intermediateNs: number, rootNs: number): string | undefined {
  const show = formatGoDuration;
  if (rootNs < intermediateNs)
    return `root cert TTL is set and is not greater than intermediate cert ttl. root cert ttl: ${show(rootNs)}, intermediate cert ttl: ${show(intermediateNs)}`;
  if (leafNs < LEAF_TTL_NS.min) return `leaf cert TTL must be greater or equal than ${show(LEAF_TTL_NS.min)}`;
  if (leafNs > LEAF_TTL_NS.max) return `leaf cert TTL must be less than ${show(LEAF_TTL_NS.max)}`;
  if (intermediateNs < INTERMEDIATE_TTL_MIN_NS) return 'Intermediate Cert TTL must be greater or equal than 3h';
  if (intermediateNs < 3 * leafNs)
    return `Intermediate Cert TTL must be greater or equal than 3 * LeafCertTTL (>=${show(3 * leafNs)}).`;
  return undefined;
}

function keyProblem({ keyType, keyBits }: Pick<AuthoritySettings, 'keyType' | 'keyBits'>): string | undefined {
  if (keyType === 'ec')
    return [224, 256, 384, 521].includes(keyBits)
      ? undefined
      : 'EC key length must be one of (224, 256, 384, 521) bits';
  if (keyType !== 'rsa') return "private key type must be either 'ec' or 'rsa'";
  return [2048, 4096].includes(keyBits) ? undefined : 'RSA key length must be 2048 or 4096 bits';
}

/** What is wrong with the configuration of a provider, as far as it can be known without it. */
export function authorityProblem({ provider, config }: Pick<AuthorityConfiguration, 'provider' | 'config'>) {
  try {
    const settings = authoritySettings(config);
    if (provider === 'vault') vaultSettings(config);
    else if (provider === 'aws-pca') awsAuthoritySettings(config);
    else return pemProblem(settings);
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** Whether the given key and certificate can be those of an authority. */
function pemProblem({ privateKey, rootCertificate }: AuthoritySettings): string | undefined {
  if (privateKey === '') return undefined;
  try {
    const key = createPrivateKey(privateKey);
    if (!['ec', 'rsa'].includes(key.asymmetricKeyType ?? '')) return 'PrivateKey must be an EC or RSA key';
    if (rootCertificate === '') return undefined;
    const certificate = new X509Certificate(rootCertificate);
    if (!certificate.ca) return 'RootCert must be the certificate of a certificate authority';
    return certificate.checkPrivateKey(key) ? undefined : 'RootCert does not belong to PrivateKey';
  } catch (error) {
    return `PrivateKey and RootCert must be PEM: ${messageOf(error)}`;
  }
}
