import { AccessError, may, TokenResolver, type Requirement } from '@tribune/acl';
import type { RaftServerOptions } from './options';
import type { ServerAccessParts } from './server-access';

/**
 * Judges tokens by the tables of a server that has not caught up, which may still contain revoked ones. Its resolver shares no cache
 * with that of requests, and ends when the server has caught up.
 */
export class StoredTokens {
  private resolver: TokenResolver | undefined;

  constructor(
    private readonly options: RaftServerOptions,
    private readonly parts: ServerAccessParts,
  ) {}

  permits(secret: string, requirement: Requirement): boolean {
    try {
      const resolver = (this.resolver ??= this.open());
      return resolver !== undefined && may(resolver.resolve(secret, false).authorizer, requirement);
    } catch (error) {
      if (error instanceof AccessError) return false;
      throw error;
    }
  }

  private open(): TokenResolver | undefined {
    const { accessControl, datacenter, primaryDatacenter = datacenter } = this.options;
    const { view, canCheckTokens, collaborators } = this.parts;
    if (!accessControl) return undefined;
    const rules = { ...accessControl, datacenter, isSecondary: primaryDatacenter !== datacenter };
    const resolver = new TokenResolver(view, rules, () => collaborators.clock.wallMs());
    const unfollow = view.follow(() => {
      if (!canCheckTokens()) return;
      unfollow();
      resolver.close();
      this.resolver = undefined;
    });
    return resolver;
  }
}
