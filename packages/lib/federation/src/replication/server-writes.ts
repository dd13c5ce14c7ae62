import { serverSecret } from '@tribune/acl';
import { ownChange, type Origin } from '@tribune/protocol';
import { succeeded, Writes } from '@tribune/replica';
import { hasTenants, type Command, type View } from '@tribune/state-store';

/** Writes that no client has asked for: the servers do them with their own token. */
export class ServerWrites {
  constructor(
    private readonly writes: Writes,
    private readonly view: View,
    private readonly options: { readonly nodeName: string },
  ) {}

  /** Whether this datacenter can store objects of other tenants. */
  get hasTenants(): boolean {
    return hasTenants(this.view.tables);
  }

  /** Of changes that this server makes for the given reason. */
  origin(message = ''): Origin {
    return ownChange(this.options.nodeName, message);
  }

  /** Resolves when the result can be read here. False if the condition of the command does not hold. */
  async ask(command: Command, message?: string): Promise<boolean> {
    const by = { token: serverSecret(this.view.tables) ?? '', origin: this.origin(message) };
    const { revision, outcome } = await this.writes.commit(command, by);
    await this.view.atLeast(revision);
    return succeeded(outcome);
  }
}
