import { X509Certificate } from 'node:crypto';
import { formatTime } from '@tribune/http-api';
import type { Clock, Random } from '@tribune/platform';
import { crossSign, keyKindOf, newAuthorityKey, selfSign, subjectKeyIdOf } from '@tribune/platform/x509';
import {
  authoritySettings,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import { CLOCK_SKEW_MS, newSerialNumber } from './mesh-certificate';
import { remoteProvider } from './remote-authority';
import { rootId } from './root-id';

/** The secret part, and what all may see. */
export interface NewAuthority {
  readonly authority: SigningAuthority;
  readonly root: CertificateRoot;
}

/** A new authority, as the configuration demands it. */
export async function createAuthority(
  configuration: Pick<AuthorityConfiguration, 'provider' | 'config' | 'generation'>,
  /** Of the trust domain. */
  clusterId: string,
  ports: { readonly clock: Clock; readonly random: Random },
): Promise<NewAuthority> {
  const { provider, config, generation } = configuration;
  const name = `${compactId(ports.random)}.consul.ca.${clusterId.slice(0, 8)}.consul`;
  const uri = `spiffe://${clusterId}.consul`;
  const names = { commonName: `pri-${name}`, uri, clusterId };
  const remote = remoteProvider(provider);
  if (!remote) {
    const own = await ownAuthority(configuration, names, ports);
    return { authority: { clusterId, ...own, generation }, root: rootOf({ clusterId, ...own }) };
  }
  const { root, ...own } = await remote.create(config, names);
  return {
    authority: { clusterId, ...own, provider: remote.name, generation },
    root: { ...rootOf({ clusterId, certificate: root }), name: `${remote.title} CA Primary Cert` },
  };
}

/** With a root of its own. */
async function ownAuthority(
  { config, generation }: Pick<AuthorityConfiguration, 'config' | 'generation'>,
  { commonName, uri }: { readonly commonName: string; readonly uri: string },
  { clock }: { readonly clock: Clock },
): Promise<Pick<SigningAuthority, 'privateKey' | 'certificate'>> {
  const settings = authoritySettings(config);
  const privateKey = settings.privateKey || (await newAuthorityKey(settings));
  const nowMs = clock.wallMs();
  const content = {
    ...{ commonName, uris: [uri], isAuthority: true },
    serialNumber: (generation + 1).toString(16),
    notBefore: new Date(nowMs),
    notAfter: new Date(nowMs + settings.rootTtlMs),
  };
  return { privateKey, certificate: settings.rootCertificate || (await selfSign(content, privateKey)) };
}

/** As in Consul: for longer than certificates of the former authority are in use. Milliseconds. */
const CROSS_SIGNED_MS = 7 * 86_400_000;

/** The root of a new authority, signed by the authority before it. PEM. */
export function crossSigned(
  { certificate }: CertificateRoot,
  by: SigningAuthority,
  { clock, random }: { readonly clock: Clock; readonly random: Random },
): Promise<string> {
  const fromMs = clock.wallMs() - CLOCK_SKEW_MS;
  const validity = { notBefore: new Date(fromMs), notAfter: new Date(fromMs + CROSS_SIGNED_MS) };
  return crossSign(certificate, { ...validity, serialNumber: newSerialNumber(random) }, by);
}

/** The public part of an authority. */
export function rootOf({
  clusterId,
  certificate,
}: Pick<SigningAuthority, 'clusterId' | 'certificate'>): CertificateRoot {
  const parsed = new X509Certificate(certificate);
  return {
    id: rootId(certificate),
    name: 'Consul CA Primary Cert',
    serialNumber: BigInt(`0x${parsed.serialNumber}`).toString(),
    signingKeyId: subjectKeyIdOf(certificate),
    clusterId,
    notBefore: formatTime(Date.parse(parsed.validFrom)),
    notAfter: formatTime(Date.parse(parsed.validTo)),
    certificate: certificate.endsWith('\n') ? certificate : `${certificate}\n`,
    isActive: true,
    ...keyKindOf(parsed.publicKey),
  };
}

const compactId = (random: Random): string => Buffer.from(random.bytes(8)).readBigUInt64BE().toString(36).slice(0, 8);
