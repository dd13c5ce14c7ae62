import { X509Certificate } from 'node:crypto';
import {
  crossSign,
  judgeChain,
  keyKindOf,
  newAuthorityKey,
  requestFor,
  selfSign,
  subjectKeyIdOf,
} from '@tribune/formats/x509';
import { formatTime } from '@tribune/http-api';
import { certificatesIn, type Clock, type Random } from '@tribune/platform';
import {
  authoritySettings,
  trustDomainOf,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import { CLOCK_SKEW_MS, newSerialNumber } from './mesh-certificate';
import { remoteProvider, type RemoteAccess, type RemoteRoot, type RootNames } from './remote-authority';
import { rootId } from './root-id';
import { signedBy, verifiedChain, verifiedRoot } from './verified-chain';

/** The secret part, and what all may see. */
export interface NewAuthority {
  readonly authority: SigningAuthority;
  readonly root: CertificateRoot;
}

export interface AuthorityPorts extends Partial<RemoteAccess> {
  readonly clock: Clock;
  readonly random: Random;
}

/** Creates an authority as the configuration demands it. Rejects unless its whole chain is valid. */
export async function createAuthority(
  configuration: Pick<AuthorityConfiguration, 'provider' | 'config' | 'generation'>,
  /** Of the trust domain. */
  clusterId: string,
  ports: AuthorityPorts,
): Promise<NewAuthority> {
  const { provider, config, generation } = configuration;
  const name = `${compactId(ports.random)}.consul.ca.${clusterId.slice(0, 8)}.consul`;
  const uri = `spiffe://${clusterId}.consul`;
  const names = { commonName: `pri-${name}`, uri, clusterId };
  const remote = remoteProvider(provider);
  if (!remote) {
    const own = await ownAuthority(configuration, names, ports);
    verifiedRoot({ clusterId, ...own }, ports.clock.wallMs());
    return { authority: { clusterId, ...own, generation }, root: rootOf({ clusterId, ...own }) };
  }
  const root = await remote.open(config, names, { ...ports, mayCreate: ports.mayCreate ?? true });
  const own = await intermediateOf(root, config, names, ports);
  return {
    authority: { clusterId, ...own, provider: remote.name, generation },
    root: { ...rootOf({ clusterId, certificate: root.certificate }), name: `${remote.title} CA Primary Cert` },
  };
}

/** The servers sign the certificates of services themselves, so that the provider is needed only once in a while. */
async function intermediateOf(
  root: RemoteRoot,
  config: AuthorityConfiguration['config'],
  names: RootNames,
  { clock }: AuthorityPorts,
): Promise<Pick<SigningAuthority, 'privateKey' | 'certificate'>> {
  const settings = authoritySettings(config);
  const privateKey = await newAuthorityKey(settings);
  const csr = await requestFor(privateKey, { commonName: names.commonName, uris: [names.uri] });
  const order = { ...names, csr, ttlMs: settings.intermediateTtlMs, pathLength: Infinity };
  const signed = await signedBy(root, order, clock.wallMs());
  return { privateKey, certificate: verifiedChain(signed, { ...names, ...root }, clock.wallMs()).belowRoot };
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

/** Returns the certificates that lead from a new root to the former one, and none if no valid chain can. PEM. */
export async function bridgeTo(
  former: NewAuthority,
  next: NewAuthority,
  { clock, random }: AuthorityPorts,
): Promise<readonly string[]> {
  const bundle = certificatesIn(next.root.certificate);
  // Two CAs of one company meet at its root.
  if (bundle.length > 1 && certificatesIn(former.root.certificate).includes(bundle.at(-1)!)) return bundle.slice(0, -1);
  const judged = (chain: string, { root } = former) => judgeChain(chain, root.certificate, trustDomainOf(root));
  const { untilMs, belowRoot } = judged(former.authority.certificate);
  if (untilMs <= clock.wallMs()) return [];
  const fromMs = clock.wallMs() - CLOCK_SKEW_MS;
  const validity = { notBefore: new Date(fromMs), notAfter: new Date(Math.min(fromMs + CROSS_SIGNED_MS, untilMs)) };
  const signed = await crossSign(
    next.root.certificate,
    { ...validity, serialNumber: newSerialNumber(random) },
    former.authority,
  );
  const own = judged(next.authority.certificate, next).belowRoot;
  return judged(own + signed + belowRoot).problem === undefined ? certificatesIn(signed + belowRoot) : [];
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
