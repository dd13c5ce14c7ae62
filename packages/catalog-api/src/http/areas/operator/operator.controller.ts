import { Controller, Inject } from '@nestjs/common';
import { toRead, toWrite } from '@tribune/acl';
import { autopilotRequest, parseGoBool } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { StateApi, TermInfo } from '@tribune/protocol';
import { readOptions } from '../../read-options';
import { unlessForwarded } from '@tribune/pipeline';
import type { Call } from '../../call';
import { givenIndex } from '../../given-index';
import { noClusterLeader } from '../../../core/calls/refusals';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { timeJson } from '../journal/entry.json';
import { STATE } from '../../../wiring/tokens';
import { healthJson, isHealthy } from './autopilot-health.json';
import { stateJson } from './autopilot-state.json';
import { OperatorService } from './operator.service';
import { serverReportJson } from './server-report.json';
import { ServerReports } from './server-reports';

@Controller()
export class OperatorController {
  constructor(
    private readonly operator: OperatorService,
    private readonly reports: ServerReports,
    @Inject(STATE) private readonly state: StateApi,
  ) {}

  @Serves('GET /v1/operator/raft/configuration')
  async configuration(call: Call): Promise<Reply> {
    const { consistency } = readOptions(call, 0);
    await call.caller.require(toRead.operator());
    const [{ servers, serverId }, { appliedIndex }] = await Promise.all([
      this.operator.configuration(),
      this.state.status(),
    ]);
    // A server with an empty log knows no configuration, which does not mean that its cluster has no servers.
    if (servers.length === 0 && consistency !== 'stale') throw noClusterLeader();
    const rows = servers.map((server) => ({
      ID: server.id,
      Node: server.node,
      Address: server.address,
      Leader: server.leader,
      ProtocolVersion: server.protocolVersion,
      Voter: server.voter,
      LastIndex: server.health?.lastIndex ?? (server.id === serverId ? appliedIndex : 0),
    }));
    // Always 0 in Consul, and clients compare it.
    return json({ Servers: rows, Index: 0 });
  }

  /** Tribune's own: who has led and why, the newest term first. */
  @Serves('GET /v1/operator/raft/terms')
  async terms(call: Call): Promise<Reply> {
    await call.caller.require(toRead.operator());
    return json((await this.state.terms()).toReversed().map(termJson));
  }

  /** Tribune's own: the log and the disk of every server. */
  @Serves('GET /v1/operator/raft/servers')
  async servers(call: Call): Promise<Reply> {
    await call.caller.require(toRead.operator());
    return json((await this.reports.all()).map(serverReportJson));
  }

  @Serves('DELETE /v1/operator/raft/peer')
  async removePeer(call: Call): Promise<Reply> {
    const id = call.query.get('id');
    const address = call.query.get('address');
    if (id === '' && address === '') {
      throw badRequest("Must specify either ?id with the server's ID or ?address with IP:port of peer to remove");
    }
    if (id !== '' && address !== '') throw badRequest('Must specify only one of ?id or ?address');
    const force = call.query.has('force') && parseGoBool(call.query.get('force') || 'true');
    if (force === undefined) throw badRequest('Invalid value for ?force');
    await call.caller.require(toWrite.operator());
    await this.operator.removePeer(id === '' ? { address, force } : { id, force }, call.caller.token);
    return empty(200);
  }

  @Serves('POST /v1/operator/raft/transfer-leader')
  async transferLeader(call: Call): Promise<Reply> {
    await call.caller.require(toWrite.operator());
    await this.operator.transferLeadership(call.query.get('id') || undefined, call.caller.token);
    return json({ Success: true });
  }

  @Serves('GET /v1/operator/autopilot/configuration')
  async autopilot(call: Call): Promise<Answering> {
    const { consistency } = readOptions(call, 0);
    await call.caller.require(toRead.operator());
    return unlessForwarded(this.operator.autopilot(call, consistency === 'stale'), json);
  }

  @Serves('PUT /v1/operator/autopilot/configuration')
  async setAutopilot(call: Call): Promise<Reply> {
    const config = decodeBytes(call, await call.body(), autopilotRequest, true, 'Error parsing autopilot config: ');
    const cas = givenIndex(call, 'Error parsing cas value: ');
    await call.caller.require(toWrite.operator());
    return json(await this.operator.setAutopilot(config, cas, call.caller));
  }

  @Serves('GET /v1/operator/autopilot/health')
  async health(call: Call): Promise<Reply> {
    readOptions(call, 0);
    await call.caller.require(toRead.operator());
    const servers = await this.operator.health(await this.operator.configuration());
    return json(healthJson(servers), [], isHealthy(servers) ? 200 : 429);
  }

  @Serves('GET /v1/operator/autopilot/state')
  async autopilotState(call: Call): Promise<Reply> {
    readOptions(call, 0);
    await call.caller.require(toRead.operator());
    const configuration = await this.operator.configuration();
    const servers = await this.operator.health(configuration);
    const { foreignServers } = configuration;
    return json(stateJson({ servers, foreignServers, ...(await this.operator.voteLabels()) }));
  }
}

const termJson = ({ term, leaderId, leader, cause, sinceMs, leaderlessMs }: TermInfo): Record<string, unknown> => ({
  Term: term,
  ID: leaderId,
  Node: leader,
  Cause: cause,
  Since: timeJson(sinceMs),
  ...(leaderlessMs !== undefined && { LeaderlessMs: Math.round(leaderlessMs) }),
});
