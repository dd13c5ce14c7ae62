import {
  AccessError,
  GATEWAY_GRANT,
  enforce,
  may,
  toWrite,
  onTrial,
  serverSecret,
  tokenDirectory,
  vetCommand,
  visibleResults,
  type Grant,
  type LocalAccessControl,
  type Requirement,
} from '@tribune/acl';
import { aclModeOf, type AclMode } from '@tribune/model';
import { isSameSecret } from '@tribune/platform';
import type { TokenDirectory } from '@tribune/client-limits';
import { permissionDenied, RpcError, type ProposeResult } from '@tribune/protocol';
import { encodeOutcome, type TxnResult, type View } from '@tribune/state-store';
import type { Write } from './admission/write';
import { WITHOUT_ACLS, type TokenSource } from './feed/client-tokens';
import { FeedVisibility } from './feed/feed-visibility';

/**
 * What the tokens of requests may do. The server that carries out a request decides, from its own tables: so it does not matter who
 * forwarded it, and a change of a policy is valid at once.
 */
export class RequestAccess {
  constructor(
    private readonly control: LocalAccessControl,
    private readonly view: View,
    private readonly findToken?: (secret: string) => Promise<void> | undefined,
    private readonly gatewaySecret = '',
  ) {}

  get isEnabled(): boolean {
    return this.control.isEnabled;
  }

  get mode(): AclMode {
    return aclModeOf(this.control);
  }

  get tokens(): TokenDirectory {
    return tokenDirectory(this.control);
  }

  /** Whether this is the token with which servers make their own writes. Without ACLs, any token is. */
  isOfServers(token: string): boolean {
    return !this.control.isEnabled || isSameSecret(token, serverSecret(this.view.tables) ?? '');
  }

  /** Waits for a token that this datacenter does not have yet. Undefined if there is nothing to wait for. */
  lookUp(token: string): Promise<void> | undefined {
    if (!this.findToken || token === '' || !this.control.isEnabled) return undefined;
    try {
      this.control.resolve(token);
      return undefined;
    } catch (error) {
      return error instanceof AccessError && error.code === 'DENIED' ? undefined : this.findToken(token);
    }
  }

  /** Undefined if the token has just expired, or if this server cannot check tokens yet. */
  grantOf(token: string, isUse = true): Grant | undefined {
    try {
      return this.control.resolve(token, isUse);
    } catch (error) {
      if (!(error instanceof RpcError)) sentenceOf(error);
      return undefined;
    }
  }

  /** The result of a command that is not written to the log; undefined if it may be. */
  refusalOf(write: Write): ProposeResult | undefined {
    if (!this.control.isEnabled) return undefined;
    try {
      const grant = this.control.resolve(write.by.token ?? '');
      // Nothing to check, so nothing to decode.
      if (grant.authorizer.isUnlimited) return undefined;
      // Until the servers have their token, their own entries come without one. That is no denial of the anonymous token.
      const isTooEarly = !write.by.token && write.by.origin.address === '' && write.command.type === 'entry-set';
      const outcome = vetCommand(isTooEarly ? onTrial(grant) : grant, write.command, this.view.tables);
      return outcome && { kind: 'applied', revision: this.view.revision, outcome: encodeOutcome(outcome) };
    } catch (error) {
      return { kind: 'refused', reason: sentenceOf(error), retryable: false, denied: true };
    }
  }

  /** Returns the results of a transaction that the token may read, or null if it was deleted while the transaction was written. */
  visible(token: string, results: readonly TxnResult[]): readonly TxnResult[] | null {
    if (!this.control.isEnabled || results.length === 0) return results;
    try {
      return visibleResults(this.control.resolve(token), results);
    } catch (error) {
      sentenceOf(error);
      return null;
    }
  }

  /** Why a token may not do this; undefined if it may. */
  denialOf(token: string, requirement: Requirement): string | undefined {
    if (!this.control.isEnabled) return undefined;
    try {
      enforce(this.control.resolve(token), requirement);
      return undefined;
    } catch (error) {
      return sentenceOf(error);
    }
  }

  tokenSource(countsReads: TokenSource['countsReads']): TokenSource {
    const { control, view } = this;
    if (!control.isEnabled) return { ...WITHOUT_ACLS, view };
    const { defaultPolicy } = control;
    return { defaultPolicy, view, countsReads, grantOf: this.grantOf.bind(this) };
  }

  /** Undefined: everything. */
  visibilityOf(token: string): FeedVisibility | undefined {
    if (!this.control.isEnabled) return undefined;
    if (isSameSecret(token, this.gatewaySecret)) return new FeedVisibility(token, () => GATEWAY_GRANT);
    return new FeedVisibility(token, () => {
      try {
        // Who may take a backup gets the state of a restarted server that finds no leader. So do its own front ends.
        return this.outageGrantOf(token, toWrite.acl()) ?? this.control.resolve(token);
      } catch (error) {
        throw permissionDenied(sentenceOf(error));
      }
    });
  }

  /** Returns the token's grant if it meets the requirement, by tables that may be those of a restarted server without a leader. */
  outageGrantOf(token: string, requirement: Requirement): Grant | undefined {
    try {
      const grant = this.control.resolveInOutage?.(token);
      return grant && may(grant.authorizer, requirement) ? grant : undefined;
    } catch (error) {
      if (!(error instanceof RpcError)) sentenceOf(error);
      return undefined;
    }
  }
}

/** Everything else is a defect, and is not hidden. */
function sentenceOf(error: unknown): string {
  if (error instanceof AccessError) return error.message;
  throw error;
}
