import { Controller, Inject } from '@nestjs/common';
import { agentToken, quoteGo } from '@tribune/http-api';
import { messageOf } from '@tribune/platform';
import { notFound, serverError } from '@tribune/platform/http-error';
import { AGENT_TOKENS, type AgentTokenName } from '@tribune/protocol';
import { RequestTokens } from '../../request-tokens';
import type { Call } from '../../call';
import { empty, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBody } from '../../decode-body';
import type { AgentControl, CatalogApiOptions } from '../../../wiring/options';
import { CONTROL, OPTIONS } from '../../../wiring/tokens';
import { LocalAccess } from './local-access';

/** Names that Consul has replaced and still accepts. */
const OLD_NAMES: ReadonlyMap<string, AgentTokenName> = new Map<string, AgentTokenName>([
  ['acl_token', 'default'],
  ['acl_agent_token', 'agent'],
  ['acl_agent_master_token', 'agent_recovery'],
  ['agent_master', 'agent_recovery'],
  ['acl_replication_token', 'replication'],
  ['dns_token', 'dns'],
]);

/** Changes the tokens that the agent uses for its own requests. */
@Controller()
export class AgentTokenController {
  constructor(
    private readonly tokens: RequestTokens,
    private readonly access: LocalAccess,
    @Inject(CONTROL) private readonly control: AgentControl,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('PUT /v1/agent/token/{type}')
  async set(call: Call): Promise<Reply> {
    this.tokens.requireEnabled();
    await this.access.require(call.caller, 'write');
    const { Token } = await decodeBody(call, agentToken, {
      bytesMax: this.options.limits.bodyBytesMax,
      isStrict: true,
    });
    const name = OLD_NAMES.get(call.tail) ?? AGENT_TOKENS.find((one) => one === call.tail);
    if (name === undefined) throw notFound(`Token ${quoteGo(call.tail)} is unknown`);
    await this.control.setToken(name, Token).catch((error: unknown) => {
      throw serverError(messageOf(error));
    });
    return empty(200);
  }
}
