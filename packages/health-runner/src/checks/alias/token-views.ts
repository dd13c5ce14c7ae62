import type { Startable } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/**
 * Returns a new view of the rows that a token may read, or undefined without ACLs. `refused` is called whenever a server rejects the
 * token.
 */
export type ViewOfToken = (token: string, refused: (reason: string) => void) => (View & Startable) | undefined;

interface SharedView {
  readonly view: View & Startable;
  readonly checkIds: Set<StoredName>;
}

/** An alias copies the output of other checks, so it must read with its own token. Aliases with the same token share a view. */
export class TokenViews {
  private readonly views = new Map<string, SharedView>();
  private readonly tokens = new Map<string, string>();

  constructor(
    private readonly open: ViewOfToken,
    private readonly refused: (checkId: StoredName, reason: string) => void,
  ) {}

  /** Returns undefined without ACLs. The view stays open until the check is released, or uses another token. */
  use(checkId: StoredName, token: string): View | undefined {
    if (this.tokens.get(checkId) !== token) this.release(checkId);
    const shared = this.views.get(token) ?? this.start(token);
    if (!shared) return undefined;
    shared.checkIds.add(checkId);
    this.tokens.set(checkId, token);
    return shared.view;
  }

  release(checkId: StoredName): void {
    const token = this.tokens.get(checkId);
    if (token === undefined) return;
    this.tokens.delete(checkId);
    const { view, checkIds } = this.views.get(token)!;
    checkIds.delete(checkId);
    if (checkIds.size > 0) return;
    this.views.delete(token);
    void view.stop();
  }

  private start(token: string): SharedView | undefined {
    const checkIds = new Set<StoredName>();
    // On a server, the refusal precedes the return of `use`.
    const view = this.open(token, (reason) => queueMicrotask(() => checkIds.forEach((id) => this.refused(id, reason))));
    if (!view) return undefined;
    const shared = { view, checkIds };
    this.views.set(token, shared);
    void view.start();
    return shared;
  }
}
