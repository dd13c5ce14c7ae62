import { Inject, Injectable } from '@nestjs/common';
import { AUTOPILOT_SETTING, autopilotJson, encodeJson, type Autopilot } from '@tribune/http-api';
import type { Forward } from '@tribune/pipeline';
import { HttpError, serverError } from '@tribune/platform/http-error';
import { serverOf, VERSION_TAG, type Member } from '@tribune/model';
import type { MembershipApi, PeerRemoval, RaftConfigurationInfo, RaftServerInfo, StateApi } from '@tribune/protocol';
import { Writes, type Requester } from '@tribune/replica';
import { setting, type View } from '@tribune/state-store';
import { MEMBERSHIP, STATE, VIEW } from '../../../wiring/tokens';
import { readRows, type ReadingCall } from '../../../core/calls/row-reader';
import { autopilotOf } from './autopilot.json';
import type { AutopilotView } from './autopilot-state.json';

export interface ServerHealth {
  readonly server: RaftServerInfo;
  readonly status: string;
  readonly version: string;
  /** Undefined for a server that does not announce it. */
  readonly tribuneVersion?: string | undefined;
  readonly isHealthy: boolean;
  readonly isReadReplica: boolean;
}

/** Raft peers, leadership transfer and Autopilot. */
@Injectable()
export class OperatorService {
  constructor(
    @Inject(STATE) private readonly state: StateApi,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    private readonly writes: Writes,
    @Inject(VIEW) private readonly view: View,
  ) {}

  configuration(): Promise<RaftConfigurationInfo> {
    return this.state.raftConfiguration();
  }

  async removePeer(peer: PeerRemoval, token: string): Promise<void> {
    const result = await this.state.removePeer(peer, token);
    if (!result.ok && result.endsQuorum) throw new HttpError(409, result.reason);
    if (!result.ok) throw serverError(result.reason);
  }

  async transferLeadership(id: string | undefined, token: string): Promise<void> {
    const result = await this.state.transferLeadership(id, token);
    if (!result.ok) throw serverError(result.reason);
  }

  /** The settings of autopilot, and the metadata that they name, by node. */
  async voteLabels(): Promise<Pick<AutopilotView, 'config' | 'meta'>> {
    const { tables } = this.view;
    return this.view.withTopics([{ kind: 'catalog' }, { kind: 'settings' }], () => ({
      config: autopilotOf(setting(tables, AUTOPILOT_SETTING).value),
      meta: new Map([...tables.nodes.rows()].map(({ node, meta }) => [node, meta ?? {}])),
    }));
  }

  /** The Autopilot configuration with its create and modify index. */
  autopilot(call: ReadingCall, isStale: boolean): Promise<Record<string, unknown> | Forward> {
    return readRows(call, this.view, [{ kind: 'settings' }], isStale, (tables) => {
      const { value: row } = setting(tables, AUTOPILOT_SETTING);
      const indexes = { CreateIndex: row?.createIndex ?? 1, ModifyIndex: row?.modifyIndex ?? 1 };
      return { ...autopilotJson(autopilotOf(row)), ...indexes };
    });
  }

  setAutopilot(config: Autopilot, cas: number | undefined, by: Requester): Promise<boolean> {
    const value = encodeJson(autopilotJson(config));
    return this.writes.ask({ type: 'setting', name: AUTOPILOT_SETTING, value, cas }, by);
  }

  /** Health as the leader reports it. A server without such a report is not healthy. */
  async health({ servers }: RaftConfigurationInfo): Promise<readonly ServerHealth[]> {
    const members = await this.membership.members('lan');
    return servers.map((server) => {
      const member = members.find((one) => isMemberOf(server, one));
      const status = member?.status ?? 'none';
      return {
        ...{ server, status, version: versionOf(member), tribuneVersion: member?.tags[VERSION_TAG] },
        isHealthy: server.health?.healthy === true,
        isReadReplica: (member && serverOf(member)?.isReadReplica) ?? false,
      };
    });
  }
}

function isMemberOf(server: RaftServerInfo, member: Member): boolean {
  return member.tags.id === server.id || member.name === server.node;
}

/** The `build` tag without its revision: `1.22.7` of `1.22.7:0e6c5b3a`. */
const versionOf = (member: Member | undefined): string => (member?.tags.build ?? '').split(':')[0]!;
