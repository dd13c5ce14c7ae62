import { X509Certificate } from 'node:crypto';
import type { JudgedChain } from '@tribune/formats/x509';
import { certificatesIn, leadsTo } from '@tribune/platform';
import { CERTIFICATE_ROOT, trustDomainOf, type CertificateRoot, type SigningAuthority } from '@tribune/model';
import type { EntryRow, View } from '@tribune/state-store';
import { isRoot, rootId } from './root-id';
import { signingAuthority } from './signing-authority';

/** What is needed to issue certificates that everybody in the mesh trusts. */
export interface IssuingChain extends JudgedChain {
  readonly authority: SigningAuthority;
  readonly root: CertificateRoot;
  /** Between a new certificate and a root: that of a secondary datacenter's authority, and those of a recent rotation. */
  readonly intermediates: readonly { readonly certificate: string; readonly untilMs: number }[];
}

/** PEM: a new certificate, with those that others need to trust it. */
export const withIntermediates = (certificate: string, { intermediates }: IssuingChain, nowMs: number): string =>
  certificate + intermediates.map((one) => (one.untilMs > nowMs ? one.certificate : '')).join('');

/** The authority with its root. Undefined until both exist; in a secondary datacenter, the root comes from the primary. */
export function issuingChain(view: Pick<View, 'tables'>): IssuingChain | undefined {
  const authority = signingAuthority(view);
  return authority && chainOf(authority, view.tables.entries.ofKind(CERTIFICATE_ROOT));
}

/** The same for many certificates: it is computed again only when something has changed. */
export class IssuingChains {
  private known: { readonly roots: readonly EntryRow[]; readonly certificate: string; readonly chain?: IssuingChain } =
    {
      roots: [],
      certificate: '',
    };

  constructor(private readonly view: Pick<View, 'tables'>) {}

  get(): IssuingChain | undefined {
    const authority = signingAuthority(this.view);
    if (!authority) return undefined;
    const roots = this.view.tables.entries.ofKind(CERTIFICATE_ROOT);
    const isSame = roots.length === this.known.roots.length && roots.every((row, at) => row === this.known.roots[at]);
    const { certificate } = authority;
    if (!isSame || certificate !== this.known.certificate)
      this.known = { roots, certificate, chain: chainOf(authority, roots) };
    return this.known.chain;
  }
}

function chainOf(authority: SigningAuthority, rows: readonly EntryRow[]): IssuingChain | undefined {
  const root = rootOfAuthority(
    authority,
    rows.map(({ value }) => JSON.parse(value) as CertificateRoot),
  );
  if (!root) return undefined;
  const own = isRoot(authority.certificate) ? [] : certificatesIn(authority.certificate);
  const intermediates = [...new Set([...own, ...(root.intermediates ?? [])])].map(withEnd);
  return { ...judgedBy(root, authority.certificate), authority, root, intermediates };
}

/** Judges a CA's chain together with its root. */
export function judgedBy(root: CertificateRoot, certificate: string): JudgedChain {
  const { judgeChain } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
  return judgeChain(certificate, root.certificate, trustDomainOf(root));
}

export const storedRoots = ({ tables }: Pick<View, 'tables'>): readonly CertificateRoot[] =>
  tables.entries.ofKind(CERTIFICATE_ROOT).map(({ value }) => JSON.parse(value) as CertificateRoot);

/** The root of which the authority has its certificate. */
export function rootOfAuthority(
  { certificate }: Pick<SigningAuthority, 'certificate'>,
  roots: readonly CertificateRoot[],
): CertificateRoot | undefined {
  const id = rootId(certificate);
  // A root that was issued again for the same key fits, too.
  const bestFirst = roots.toSorted(
    (a, b) => Number(b.isActive) - Number(a.isActive) || Date.parse(b.notAfter) - Date.parse(a.notAfter),
  );
  return roots.find((root) => root.id === id) ?? bestFirst.find((root) => leadsTo(certificate, root.certificate));
}

const withEnd = (certificate: string) => ({
  certificate: certificate.endsWith('\n') ? certificate : `${certificate}\n`,
  untilMs: Date.parse(new X509Certificate(certificate).validTo),
});
