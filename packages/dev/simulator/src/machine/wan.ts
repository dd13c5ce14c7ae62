import type { Machine } from './machine';

export interface WanLink {
  /** In one direction. */
  delayMs: number;
  isCut: boolean;
  /** Only packets from or to a public machine pass. */
  isFirewalled: boolean;
}

/** The links between the sites of a network. */
export class Wan {
  private readonly links = new Map<string, WanLink>();

  link(one: string, other: string): WanLink {
    const key = one < other ? `${one} ${other}` : `${other} ${one}`;
    if (!this.links.has(key)) this.links.set(key, { delayMs: 0, isCut: false, isFirewalled: false });
    return this.links.get(key)!;
  }

  carries(from: Machine, to: Machine): boolean {
    const link = this.between(from, to);
    return !link || (!link.isCut && (!link.isFirewalled || from.isPublic || to.isPublic));
  }

  delayMs(from: Machine, to: Machine): number {
    return this.between(from, to)?.delayMs ?? 0;
  }

  private between({ host: from }: Machine, { host: to }: Machine): WanLink | undefined {
    return from.site && to.site && from.site !== to.site ? this.link(from.site, to.site) : undefined;
  }
}
