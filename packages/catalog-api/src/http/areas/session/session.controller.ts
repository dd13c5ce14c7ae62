import { Controller, Inject } from '@nestjs/common';
import { newSession, sessionRecord } from '@tribune/http-api';
import { SERF_HEALTH_CHECK_ID, type Session } from '@tribune/model';
import { needsNode } from '@tribune/platform/http-error';
import type { Permits } from '@tribune/replica';
import { TO_SERVER } from '@tribune/pipeline';
import { nodeSessions, session, sessions, type Indexed, type ReadTables } from '@tribune/state-store';
import { FILTERED } from '../../answers/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import type { Call } from '../../call';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS, PERMITS } from '../../../wiring/tokens';
import { SessionService } from '../../../core/session/session.service';

const NAMES_TENANT = /"(?:namespace|partition)"\s*:\s*"(?!"|default")/i;

type Found = readonly Session[] | Session | undefined;

const printed = (found: Found, { hasTenants }: Call): unknown[] =>
  [found ?? []].flat().map((row) => sessionRecord.print(row, hasTenants));

@Controller()
export class SessionController {
  private readonly request: ReturnType<typeof newSession>;

  constructor(
    private readonly sessions: SessionService,
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(PERMITS) private readonly permits: Permits | null,
  ) {
    this.request = newSession(options.nodeName, SERF_HEALTH_CHECK_ID);
  }

  @Serves('PUT /v1/session/create')
  async create(call: Call): Promise<Reply> {
    const body = await call.body();
    if (!call.hasTenants && NAMES_TENANT.test(body.toString('latin1'))) await call.confirmTenancy();
    // The node is by default that of the agent that the client has asked.
    const type =
      call.agentNode === this.options.nodeName ? this.request : newSession(call.agentNode, SERF_HEALTH_CHECK_ID);
    // Without a body all defaults apply. Unknown members are ignored, as in Consul.
    const request = body.length === 0 ? type.zero : decodeBytes(call, body, type, false);
    if (this.options.isReplica && request.node === this.options.nodeName) throw needsNode('name one as Node');
    return json({ ID: await this.sessions.create(request, call) });
  }

  @Serves('PUT /v1/session/destroy/{id}')
  async destroy(call: Call): Promise<Reply> {
    const id = call.requiredTail('Missing session');
    return json(await this.sessions.destroy(id, call));
  }

  @Serves('PUT /v1/session/renew/{id}')
  async renew(call: Call): Promise<Answering> {
    const id = call.requiredTail('Missing session');
    const renewed = await (this.permits
      ? this.sessions.renewInPlaceOfServers(id, call)
      : this.sessions.renewed(id, call));
    return renewed ? json(printed(renewed, call)) : TO_SERVER;
  }

  @Serves('GET /v1/session/info/{id}')
  info(call: Call): Answering | Promise<Answering> {
    const id = call.requiredTail('Missing session');
    return this.read(call, (tables) => session(tables, id));
  }

  @Serves('GET /v1/session/node/{node}')
  onNode(call: Call): Answering | Promise<Answering> {
    const node = call.qualifyNode(call.requiredTail('Missing node name'));
    return this.read(call, (tables) => nodeSessions(tables, node));
  }

  @Serves('GET /v1/session/list')
  list(call: Call): Answering | Promise<Answering> {
    return this.read(call, sessions);
  }

  private read(call: Call, query: (tables: ReadTables) => Indexed<Found>): Answering | Promise<Answering> {
    const evaluate: ReadSpec['evaluate'] = (tables) => {
      const { index, watch, value } = query(tables);
      return { index, watch, content: { kind: 'json', value: printed(value, call) } };
    };
    return this.reads.serve(call, { topics: [{ kind: 'sessions' }], access: FILTERED, family: 'session', evaluate });
  }
}
