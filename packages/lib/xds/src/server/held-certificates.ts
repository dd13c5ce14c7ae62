import { sleep, type Clock } from '@tribune/platform';
import type { CertificateOwner, Certificates, LeafCertificate } from '../resources/certificates';

interface Leaf extends LeafCertificate {
  readonly index: number;
}

/** Certificates of services, renewed in time. `LeafCertificates` of the package `replica` is one. */
export interface LeafSource {
  current(owner: CertificateOwner, token: string): Promise<Leaf>;
  /** Resolves with a later one than that of the given index. */
  next(
    owner: CertificateOwner,
    question: { readonly token: string; readonly index: number; readonly signal: AbortSignal },
  ): Promise<Leaf>;
}

/** Is told what happens to the certificates of a proxy. */
export interface Holder {
  /** A certificate that was missing has arrived. */
  readonly resume: () => void;
  /** A certificate was renewed, or must be requested again. */
  readonly changed: () => void;
  /** A certificate was refused. */
  readonly end: (error: unknown) => void;
}

/** After a failed renewal, the certificate is requested again after this time at the latest. */
const RETRY_MS = 10_000;

/** The certificates that one proxy uses. */
export class HeldCertificates {
  /** `owner` is JSON: with other names, a service needs another certificate. `leaf` is missing until it has arrived. */
  private readonly held = new Map<string, { readonly owner: string; leaf?: Leaf }>();

  constructor(
    private readonly collaborators: { readonly leaves: LeafSource; readonly clock: Clock },
    private readonly token: string,
    private readonly signal: AbortSignal,
    private readonly holder: Holder,
  ) {}

  /** Requests those that are missing, and returns undefined until all have arrived. */
  of(owners: readonly CertificateOwner[]): Certificates | undefined {
    const found = new Map<string, Leaf>();
    for (const owner of owners) {
      if (this.held.get(owner.service)?.owner !== JSON.stringify(owner)) this.hold(owner).catch(this.holder.end);
      const { leaf } = this.held.get(owner.service)!;
      if (leaf) found.set(owner.service, leaf);
    }
    return owners.every(({ service }) => found.has(service)) ? found : undefined;
  }

  private async hold(owner: CertificateOwner): Promise<void> {
    const { collaborators, token, signal, holder } = this;
    const { leaves, clock } = collaborators;
    const held: { readonly owner: string; leaf?: Leaf } = { owner: JSON.stringify(owner) };
    this.held.set(owner.service, held);
    held.leaf = await leaves.current(owner, token);
    if ([...this.held.values()].every(({ leaf }) => leaf)) holder.resume();
    else holder.changed();
    while (!signal.aborted) {
      const next: Leaf | undefined = await leaves
        .next(owner, { token, index: held.leaf.index, signal })
        .catch(() => undefined);
      if (this.held.get(owner.service) !== held) return;
      if (!next) break;
      held.leaf = next;
      holder.changed();
    }
    // The servers may be away, or the token may have lost its access.
    this.held.delete(owner.service);
    await sleep(clock, RETRY_MS, signal);
    holder.changed();
  }
}
