import { flag, structure, text, type Read } from '@tribune/consul-data/forms';
import type { Question } from '../http/server-api';
import { dcSpecificRequest } from '../structures/catalog';
import {
  caConfiguration,
  caRequest,
  indexedIntentions,
  intentionListRequest,
  intentionQueryCheckResponse,
  intentionQueryRequest,
  intentionRequest,
} from '../structures/mesh';
import {
  autopilotConfig,
  autopilotHealthReply,
  autopilotSetConfigRequest,
  autopilotState,
  keyringRequest,
  keyringResponses,
  operatorUsageRequest,
  raftConfigurationResponse,
  raftRemovePeerRequest,
  usage,
} from '../structures/operator';
import { read, write, type Methods } from './method';

const NOTHING = structure({});

/** The numbers that serf has for the states of members. */
const SERF_STATES = ['none', 'alive', 'leaving', 'left', 'failed'];

interface ServerHealth {
  readonly SerfStatus: string;
}

/** In the JSON, the members stand side by side. */
const serverState = (server: { readonly Status: string }): object => ({
  Server: { ...server, RaftVersion: 3, IsLeader: server.Status === 'leader' },
  ...{ State: server.Status, Stats: server, Health: server },
});

const KEY_OPERATIONS: Readonly<Record<string, Question['method']>> = {
  list: 'GET',
  install: 'POST',
  use: 'PUT',
  remove: 'DELETE',
};

const servers: Methods = {
  'Operator.RaftGetConfiguration': write(dcSpecificRequest, raftConfigurationResponse, ({ AllowStale }) => ({
    path: ['operator', 'raft', 'configuration'],
    query: { stale: AllowStale },
  })),
  'Operator.RaftRemovePeerByAddress': write(
    raftRemovePeerRequest,
    NOTHING,
    ({ Address }) => ({ method: 'DELETE', path: ['operator', 'raft', 'peer'], query: { address: Address } }),
    () => ({}),
  ),
  'Operator.RaftRemovePeerByID': write(
    raftRemovePeerRequest,
    NOTHING,
    ({ ID }) => ({ method: 'DELETE', path: ['operator', 'raft', 'peer'], query: { id: ID } }),
    () => ({}),
  ),
  'Operator.AutopilotGetConfiguration': write(dcSpecificRequest, autopilotConfig, () => ({
    path: ['operator', 'autopilot', 'configuration'],
  })),
  'Operator.AutopilotSetConfiguration': write(autopilotSetConfigRequest, flag, ({ Config, CAS }) => ({
    ...{ method: 'PUT', path: ['operator', 'autopilot', 'configuration'], body: Config },
    query: { cas: CAS && String(Config.ModifyIndex) },
  })),
  'Operator.ServerHealth': write(
    dcSpecificRequest,
    autopilotHealthReply,
    () => ({ path: ['operator', 'autopilot', 'health'], resultStatus: 429 }),
    (health: { readonly Servers: readonly ServerHealth[] }) => ({
      ...health,
      Servers: health.Servers.map((one) => ({ ...one, SerfStatus: SERF_STATES.indexOf(one.SerfStatus) })),
    }),
  ),
  'Operator.AutopilotState': write(
    dcSpecificRequest,
    autopilotState,
    () => ({ path: ['operator', 'autopilot', 'state'] }),
    ({ Servers, ...state }: { readonly Servers: Readonly<Record<string, { readonly Status: string }>> }) => ({
      ...state,
      Servers: Object.fromEntries(Object.entries(Servers).map(([id, one]) => [id, serverState(one)])),
    }),
  ),
  'Operator.Usage': read(
    operatorUsageRequest,
    usage,
    ({ Global }) => ({ path: ['operator', 'usage'], query: { global: Global } }),
    (found: object) => found,
  ),
  'Internal.KeyringOperation': read(
    keyringRequest,
    keyringResponses,
    ({ Operation, Key, RelayFactor, LocalOnly, Forwarded }) => ({
      ...{ method: KEY_OPERATIONS[Operation], path: ['operator', 'keyring'] },
      query: { 'relay-factor': RelayFactor, 'local-only': LocalOnly && 'true', forwarded: Forwarded },
      body: Operation === 'list' ? undefined : { Key },
    }),
    (answers) => ({ Responses: answers }),
  ),
};

interface Pair {
  readonly SourceNS: string;
  readonly SourceName: string;
  readonly DestinationNS: string;
  readonly DestinationName: string;
}

const qualified = (namespace: string, name: string): string =>
  namespace === '' || namespace === 'default' ? name : `${namespace}/${name}`;
const sourceOf = (pair: Pair): string => qualified(pair.SourceNS, pair.SourceName);
const destinationOf = (pair: Pair): string => qualified(pair.DestinationNS, pair.DestinationName);

type IntentionWrite = Read<typeof intentionRequest>;

/** Those without an id are named by source and destination. */
function intentionWrite({ Op, Intention: given, Mutation }: IntentionWrite): Question {
  const named = given && { source: sourceOf(given), destination: destinationOf(given) };
  const exact = Mutation ? { source: Mutation.Source.Name, destination: Mutation.Destination.Name } : named;
  const path = ['connect', 'intentions'] as const;
  if (Op === 'delete' && given?.ID) return { method: 'DELETE', path: [...path, given.ID] };
  if (Op === 'delete') return { method: 'DELETE', path: [...path, 'exact'], query: exact ?? {} };
  if (Op === 'create') return { method: 'POST', path, body: given };
  if (Op === 'update') return { method: 'PUT', path: [...path, given?.ID ?? ''], body: given };
  return { method: 'PUT', path: [...path, 'exact'], query: exact ?? {}, body: given };
}

const mesh: Methods = {
  'Intention.Apply': write(
    intentionRequest,
    text,
    intentionWrite,
    (created: { readonly ID?: string } | null, { Intention }) => created?.ID ?? Intention?.ID,
  ),
  'Intention.List': read(
    intentionListRequest,
    indexedIntentions,
    () => ({ path: ['connect', 'intentions'] }),
    (found: readonly object[] | null, _, guard) => ({ Intentions: guard.kept(found) }),
  ),
  'Intention.Get': read(
    intentionQueryRequest,
    indexedIntentions,
    ({ IntentionID, Exact }) => ({
      path: ['connect', 'intentions', Exact ? 'exact' : IntentionID],
      query: Exact ? { source: sourceOf(Exact), destination: destinationOf(Exact) } : {},
      mustExist: true,
    }),
    (found: object, _, guard) => ({ Intentions: [guard.checked(found, 'The intention')] }),
  ),
  'Intention.Check': write(intentionQueryRequest, intentionQueryCheckResponse, ({ Check }) => ({
    path: ['connect', 'intentions', 'check'],
    query: Check ? { source: sourceOf(Check), destination: destinationOf(Check), 'source-type': Check.SourceType } : {},
  })),
  'ConnectCA.ConfigurationGet': write(dcSpecificRequest, caConfiguration, () => ({
    path: ['connect', 'ca', 'configuration'],
  })),
  'ConnectCA.ConfigurationSet': write(
    caRequest,
    NOTHING,
    ({ Config }) => {
      const { ClusterID: _, ...body } = Config ?? { ClusterID: '' };
      return { method: 'PUT', path: ['connect', 'ca', 'configuration'], body };
    },
    () => ({}),
  ),
};

/** Administration of servers and of the mesh through an agent. */
export const operatorMethods: Methods = { ...servers, ...mesh };
