import { COMMAND_BYTES_MAX, type KvApi, type LocalCalls, type SessionApi } from '@tribune/protocol';
import { KeyHistory } from '../core/kv/key-history';
import { SessionService } from '../core/session/session.service';
import { Watches } from '../core/watch/watches';
import { PublicKv } from './kv';
import { KV_METHODS, SESSION_METHODS } from './methods';
import type { Sources } from './piped-api';
import { PublicSessions } from './sessions';
import { kvInTenant } from './tenant-calls';
import { Inject, Injectable } from '@nestjs/common';
import type { CatalogApiCollaborators } from '../core/collaborators';
import { KeyRules } from '../core/kv/key-rules';
import { COLLABORATORS } from '../wiring/tokens';
import { inTenant, PublicCalls, type Asker } from './public-calls';

/** Says where the calls of `kv.v1` and `session.v1` run. Both write keys, so both carry this agent's rules to a server. */
@Injectable()
export class KvHandlers {
  constructor(
    private readonly calls: PublicCalls,
    private readonly rules: KeyRules,
    private readonly history: KeyHistory,
    private readonly sessions: SessionService,
    private readonly watches: Watches,
    @Inject(COLLABORATORS) private readonly given: CatalogApiCollaborators,
  ) {}

  keysFor(...asker: Asker): LocalCalls<KvApi> {
    const { calls, history, given } = this;
    const { limits, agentBytesMax, forwarded } = this.rulesOf(...asker);
    const sources: Sources<LocalCalls<KvApi>> = {
      here: (call) => inTenant(call, kvInTenant, new PublicKv({ state: calls.stateOf(call), history, limits })),
      agentBytesMax,
      server: () => given.publicApi!.kvFor(...forwarded),
    };
    return calls.piped(KV_METHODS, sources, asker);
  }

  sessionsFor(...asker: Asker): SessionApi {
    const { calls, history, sessions, watches, given } = this;
    const { limits, agentBytesMax, forwarded } = this.rulesOf(...asker);
    const sources: Sources<SessionApi> = {
      here(call) {
        const state = calls.stateOf(call);
        const kv = new PublicKv({ state, history, limits });
        const parts = { state, kv, view: watches.view, clock: given.clock, served: asker[1]?.call };
        return new PublicSessions(sessions, parts, call);
      },
      agentBytesMax,
      server: () => given.publicApi!.sessionsFor(...forwarded),
    };
    return calls.piped(SESSION_METHODS, sources, asker);
  }

  private rulesOf(...[token, sender, named]: Asker) {
    const limits = this.rules.of(sender);
    const { kvMaxValueSize: valueBytesMax, txnMaxReqLen, allowsAnyKey } = limits;
    const forwarded: Asker = [token, sender && { ...sender, valueBytesMax, txnMaxReqLen, allowsAnyKey }, named];
    return { limits, forwarded, agentBytesMax: this.given.permits && Math.min(valueBytesMax, COMMAND_BYTES_MAX) };
  }
}
