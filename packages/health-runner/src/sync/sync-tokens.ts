import { ownTokenOf, type AgentTokens } from '@tribune/protocol';

/** The access tokens for writes to the catalog, chosen as in Consul. */
export class SyncTokens {
  constructor(private readonly tokens: AgentTokens) {}

  /** For the node itself, and the first choice for everything that is removed. */
  get agent(): string {
    return ownTokenOf(this.tokens);
  }

  /** For the registration of a service or check. */
  of({ token, fromFile }: { readonly token: string; readonly fromFile: boolean }): string {
    const own = token || (fromFile ? this.tokens.secretOf('config_file_service_registration') : '');
    return own || this.tokens.secretOf('default');
  }
}
