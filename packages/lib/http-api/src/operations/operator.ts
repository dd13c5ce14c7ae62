import { schema } from '../description/json-schema';
import { GOSSIP_EVENTS } from '../description/choices';
import { json, operations } from '../description/operation';
import { CONSISTENCY, flag, LIMIT, parameter, READ } from '../description/parameters';
import { queryMeta } from './query-meta';
import {
  autopilotRequest,
  featureGateRequest,
  keyringRequest,
  tenancyRequest,
  writeFreezeRequest,
} from '../requests/operator';

const { string, boolean, integer, uint64, number, time, object, list, map, nullable, oneOf, described } = schema;

const COMMON = { limitedAs: 'none', tenancy: 'none' } as const;
/** Servers have the keys of both pools. */
const KEYRING = { ...COMMON, answeredBy: 'servers', dc: false, hasHistory: false } as const;

const progress = { LastContact: string, LastTerm: integer, LastIndex: integer, Healthy: boolean, StableSince: string };
const server = { ID: string, Name: string, Address: string, Version: string, ...progress };
const health = json(
  object({
    Healthy: boolean,
    FailureTolerance: integer,
    Servers: list(object({ ...server, SerfStatus: string, Leader: boolean, Voter: boolean })),
  }),
);

const raft = operations(COMMON, {
  'GET /v1/operator/raft/configuration': {
    summary: 'The Raft servers',
    needs: ['operator:read'],
    query: CONSISTENCY,
    answer: json(
      object({
        Servers: list(
          object({
            ID: string,
            Node: string,
            Address: string,
            Leader: boolean,
            ProtocolVersion: string,
            Voter: boolean,
            LastIndex: integer,
          }),
        ),
        Index: integer,
      }),
    ),
  },
  'GET /v1/operator/raft/terms': {
    summary: 'Who has led since when and why, the newest term first, as far as the servers know since their start',
    needs: ['operator:read'],
    query: ['dc'],
    answer: json(
      list(
        object(
          {
            Term: integer,
            ID: string,
            Node: described('Empty if the server is no longer known', string),
            Cause: described(
              '`found`: it led when the server that tells it started',
              oneOf('elected', 'transferred', 'found'),
            ),
            Since: time,
          },
          { LeaderlessMs: described('Time without a leader before, in milliseconds', integer) },
        ),
      ),
    ),
  },
  'GET /v1/operator/raft/servers': {
    answeredBy: 'servers',
    summary: 'The log and the disk of each Raft server and its write latency, as the server reports them',
    needs: ['operator:read'],
    query: ['dc'],
    answer: json(
      list(
        object(
          {
            ID: string,
            Node: string,
            Address: string,
            Leader: boolean,
            Voter: boolean,
            Answered: described('If not, nothing else is known of it', boolean),
          },
          {
            Term: integer,
            LastIndex: described('Of the last entry of its log', integer),
            AppliedIndex: integer,
            SnapshotIndex: integer,
            DiskFreeBytes: described('Free space of the disk with the log', integer),
            DiskRequiredBytes: described('With less free space, the server rejects writes', integer),
            MemoryFull: described(
              "It refuses writes that add data, because the smallest server's memory is nearly full",
              boolean,
            ),
            CommitP99Ms: described(
              'From a command to its result: 99 of 100 took no longer in the last minute. Only on the leader',
              number,
            ),
            PersistP99Ms: described('The same for having entries on disk', number),
          },
        ),
      ),
    ),
  },
  'DELETE /v1/operator/raft/peer': {
    hasHistory: false,
    summary: 'Removes a Raft server',
    needs: ['operator:write'],
    query: [
      'dc',
      parameter('id', 'The id of the server, or'),
      parameter('address', 'its address and port'),
      parameter('force', 'Removes it even if that ends the quorum', boolean),
    ],
    others: { 409: { description: 'Too few of the other voters work, so the removal would end the quorum' } },
  },
  'POST /v1/operator/raft/transfer-leader': {
    hasHistory: false,
    summary: 'Transfers the leadership to another server',
    needs: ['operator:write'],
    query: ['dc', parameter('id', 'The id of the next leader. Default: the most current server')],
    answer: json(object({ Success: boolean })),
  },
});

const autopilotSetting = object({
  CleanupDeadServers: boolean,
  LastContactThreshold: string,
  MaxTrailingLogs: uint64,
  MinQuorum: uint64,
  ServerStabilizationTime: string,
  RedundancyZoneTag: string,
  DisableUpgradeMigration: boolean,
  UpgradeVersionTag: string,
  CreateIndex: uint64,
  ModifyIndex: uint64,
});

const VOTES = {
  TargetVersionVoters: list(string),
  TargetVersionNonVoters: list(string),
  OtherVersionVoters: list(string),
  OtherVersionNonVoters: list(string),
};
const upgrade = object(
  {
    Status: oneOf(
      'idle',
      'await-new-voters',
      'promoting',
      'leader-transfer',
      'demoting',
      'await-new-servers',
      'await-server-removal',
      'disabled',
    ),
  },
  {
    ...{ TargetVersion: string, ...VOTES },
    TargetVersionReadReplicas: list(string),
    OtherVersionReadReplicas: list(string),
    RedundancyZones: map(object({}, VOTES)),
  },
);

const autopilot = operations(COMMON, {
  'GET /v1/operator/autopilot/configuration': {
    atAgent: 'withoutAcls',
    summary: 'How dead servers are replaced, and which servers vote',
    needs: ['operator:read'],
    query: CONSISTENCY,
    answer: json(autopilotSetting),
  },
  'PUT /v1/operator/autopilot/configuration': {
    summary: 'Sets how dead servers are replaced, and which servers vote',
    needs: ['operator:write'],
    query: ['dc', 'cas'],
    body: json(autopilotRequest.schema()),
    answer: json(boolean),
  },
  'GET /v1/operator/autopilot/health': {
    summary: 'Whether all servers are healthy',
    isProbe: true,
    needs: ['operator:read'],
    query: CONSISTENCY,
    answer: health,
    others: { 429: { description: 'A server is not healthy', content: health } },
  },
  'GET /v1/operator/autopilot/state': {
    summary: 'The servers as autopilot sees them',
    needs: ['operator:read'],
    query: CONSISTENCY,
    answer: json(
      object(
        {
          Healthy: boolean,
          FailureTolerance: integer,
          OptimisticFailureTolerance: integer,
          Servers: map(
            object(
              {
                ...server,
                NodeStatus: string,
                ReadReplica: boolean,
                Status: oneOf('leader', 'voter', 'non-voter'),
                Meta: nullable(map(string)),
                NodeType: oneOf('voter', 'read-replica', 'zone-voter', 'zone-extra-voter', 'zone-standby'),
              },
              { RedundancyZone: string, UpgradeVersion: string, TribuneVersion: string },
            ),
          ),
          Leader: string,
          Voters: list(string),
        },
        {
          ReadReplicas: list(string),
          RedundancyZones: map(object({ Servers: list(string), Voters: list(string), FailureTolerance: integer })),
          Upgrade: upgrade,
          ForeignServers: list(
            object({ ID: string, Name: string, Address: string, Cluster: string, Reason: string, Remedy: string }),
          ),
        },
      ),
    ),
  },
});

const RELAYS = parameter('relay-factor', 'How many members also relay each response', integer);
const FORWARDED = parameter('forwarded', 'A server of another datacenter asks, for the LAN pool only', flag);
const KEY = { query: [RELAYS, FORWARDED], body: json(keyringRequest.schema()) };

const keyring = operations(KEYRING, {
  'GET /v1/operator/keyring': {
    summary: 'The gossip keys of each pool of every datacenter',
    needs: ['keyring:read'],
    query: [RELAYS, FORWARDED, parameter('local-only', 'The LAN pool only', boolean)],
    answer: json(
      list(
        object(
          {
            WAN: boolean,
            Datacenter: string,
            Segment: string,
            Keys: map(integer),
            PrimaryKeys: map(integer),
            NumNodes: integer,
          },
          { Messages: map(string), Partition: string },
        ),
      ),
    ),
  },
  'POST /v1/operator/keyring': { summary: 'Installs a gossip key', needs: ['keyring:write'], ...KEY },
  'PUT /v1/operator/keyring': {
    summary: 'Encrypts with a gossip key from now on',
    needs: ['keyring:write'],
    ...KEY,
  },
  'DELETE /v1/operator/keyring': { summary: 'Removes a gossip key', needs: ['keyring:write'], ...KEY },
});

const featureGate = object({
  Name: string,
  Stage: oneOf('experimental'),
  MinVersion: string,
  DefaultEnabled: boolean,
  BeforeMinimumVersion: oneOf('disabled'),
  Description: string,
  Owner: string,
  DesiredEnabled: described('What was chosen', boolean),
  EffectiveEnabled: described('What holds', boolean),
  Eligible: described('Whether all servers know the feature', boolean),
  Source: oneOf('registry-default', 'bootstrap', 'operator'),
  Reason: string,
  PolicyIndex: uint64,
  StatusIndex: uint64,
});

const features = operations(COMMON, {
  'GET /v1/operator/features': {
    atAgent: 'withoutAcls',
    summary: 'Switches for features that change what existing configuration does',
    needs: ['operator:read'],
    query: READ,
    answer: json(list(featureGate)),
  },
  'GET /v1/operator/feature/{name}': {
    atAgent: 'withoutAcls',
    summary: 'One of them',
    needs: ['operator:read'],
    query: READ,
    answer: json(featureGate),
  },
  'PUT /v1/operator/feature/{name}': {
    summary: 'Switches a feature on or off',
    needs: ['operator:write'],
    query: ['dc', parameter('cas', 'Only if the gates have this `PolicyIndex`. 0: always', integer)],
    body: json(featureGateRequest.schema()),
    answer: json(object({ Applied: boolean, Feature: featureGate })),
  },
});

const usage = object(
  {
    Services: integer,
    ServiceInstances: integer,
    ConnectServiceInstances: map(integer),
    BillableServiceInstances: integer,
    Nodes: integer,
  },
  {
    PartitionNamespaceServices: map(map(integer)),
    PartitionNamespaceServiceInstances: map(map(integer)),
    PartitionNamespaceConnectServiceInstances: map(map(map(integer))),
    PartitionNamespaceBillableServiceInstances: map(map(integer)),
  },
);

const certificates = {
  Node: string,
  Certificates: described(
    'For each protocol and source, the one that expires first',
    list(
      object({
        Protocol: string,
        Source: described(
          '`issued` ones are renewed by the agent',
          oneOf('cert_file', 'ca_file', 'cluster_ca', 'issued'),
        ),
        Subject: string,
        ExpiresAt: time,
      }),
    ),
  ),
  Problems: described('As in the metric `tribune_launcher_certificate_problem`', list(string)),
};

const replicationProgress = described(
  'Only the leader replicates from other datacenters',
  list(object({ Source: string, Paused: boolean, LagSeconds: integer })),
);

const status = operations(COMMON, {
  'GET /v1/operator/certificates': {
    answeredBy: 'agent',
    summary: 'When the certificates of this agent expire, and what is wrong with them',
    needs: ['operator:read'],
    answer: json(object(certificates)),
  },
  'GET /v1/operator/status': {
    answeredBy: 'servers',
    summary: "The servers' certificates, the agents, replication and the last snapshot. What cannot be read is absent",
    needs: ['operator:read'],
    query: ['dc', parameter('local', 'Only what the responding server reports about itself', flag)],
    answer: json(
      object(
        {
          Servers: described(
            'Those that have responded',
            list(object({ ID: string, ...certificates, Replication: replicationProgress })),
          ),
        },
        {
          Versions: described('The number of live agents with each version of Tribune', map(integer)),
          FailedClients: described('The number of client agents that have failed without leaving', integer),
          MeshAuthorityExpiresAt: described('Null if the mesh has no CA', nullable(time)),
          LastSnapshotAt: described('Null if none was ever saved', nullable(time)),
          FailingSnapshotChecks: described('Critical checks of the service `consul-snapshot`', integer),
          MissingComponents: integer,
        },
      ),
    ),
  },
});

const others = operations(COMMON, {
  'GET /v1/operator/gossip/log': {
    answeredBy: 'agent',
    summary:
      'Failed probes, suspicions, failures, joins and leaves that this agent knows since its start, the newest first',
    needs: ['operator:read'],
    query: [
      parameter('wan', 'Of the servers of all datacenters', flag),
      parameter('node', 'Only what is about this member'),
      LIMIT,
    ],
    answer: json(
      list(
        object(
          { Time: time, Node: string, Event: oneOf(...GOSSIP_EVENTS) },
          { By: described('Who suspected the member, or agreed', string) },
        ),
      ),
    ),
  },
  'GET /v1/operator/components': {
    answeredBy: 'servers',
    summary: 'The state and the version of each component, for the nodes that run them as separate programs',
    needs: ['operator:read'],
    query: ['dc', parameter('node', 'Only the components of this node')],
    answer: json(
      list(
        object({
          Node: described('A client agent is listed only with node:read', string),
          Component: string,
          State: described(
            'The components of a client agent report no readiness, and are `running`',
            oneOf('ready', 'running', 'not-ready', 'detached', 'missing', 'unknown'),
          ),
          Reason: string,
          Version: described('Empty if the component has not attached', string),
          Level: described('The cluster level of its build, or 0 if that is unknown', integer),
          Addresses: described('Where it listens, by the name of the component or port', map(string)),
          Owner: described("It keeps the node's state", boolean),
          Replica: described('It belongs to no node, and uses this one now', boolean),
        }),
      ),
    ),
  },
  'GET /v1/operator/tenancy': {
    summary: 'Whether namespaces and admin partitions are enabled',
    query: ['dc'],
    answer: json(object({ Enabled: boolean })),
  },
  'PUT /v1/operator/tenancy': {
    shared: 'configuration',
    summary: 'Enables or disables namespaces and admin partitions, in all datacenters',
    needs: ['operator:write'],
    body: json(tenancyRequest.schema()),
    answer: json(object({ Enabled: boolean })),
  },
  'PUT /v1/operator/write-freeze': {
    summary: 'Freezes all writes of the datacenter for a rollback to Consul, or accepts them again',
    needs: ['operator:write'],
    query: ['dc'],
    body: json(writeFreezeRequest.schema()),
    answer: json(object({ Enabled: boolean })),
  },
  'DELETE /v1/operator/history/{prefix}': {
    tenancy: 'namespace',
    summary: 'Erases the history of the keys that begin with a prefix, on every server',
    needs: ['operator:write'],
    query: ['dc'],
    answer: json(boolean),
  },
  'GET /v1/operator/limits': {
    answeredBy: 'servers',
    summary: 'How many requests were above each limit of clients, at all servers since their start',
    needs: ['operator:read'],
    query: ['dc', parameter('local', 'Only at the responding server', flag)],
    answer: json(
      object(
        {
          Limits: list(
            object({
              Name: described('Of the configuration entry', string),
              Refused: integer,
              Permitted: described('Above the limit in a dry run', integer),
            }),
          ),
          ServersMissing: described('Servers that did not respond: their requests are not counted', integer),
        },
        {
          Clients: described(
            'With `acl:read`: the clients that were above a limit most recently. `Time` is exact to a minute',
            list(
              object(
                { Limit: string, Client: string, Op: string, Time: schema.time },
                {
                  Token: described(
                    'If the client is a token that the caller may read',
                    object({ AccessorID: string, Description: string, Partition: string, Namespace: string }),
                  ),
                },
              ),
            ),
          ),
        },
      ),
    ),
  },
  'GET /v1/operator/top': {
    answeredBy: 'servers',
    summary: 'The clients that have cost the servers most in the last seconds',
    needs: ['operator:read', 'acl:read'],
    query: ['dc', parameter('local', 'Only at the responding server', flag)],
    answer: json(
      object({
        Clients: described(
          'The costliest first. `(others)` stands for all that have no row of their own',
          list(
            object({
              AccessorID: described('Empty without a known token', string),
              Description: described('Of the token', string),
              Client: described("Its address, or `agent <node>` on an agent's own machine", string),
              Route: string,
              Cost: described('Seconds of estimated CPU time per second', number),
              Share: described('Its part of the cost of all requests, from 0 to 1', number),
              RequestsPerSecond: number,
              Waiting: described('Requests that wait for their share now', integer),
            }),
          ),
        ),
        ServersMissing: described('Servers that did not respond: their requests are not counted', integer),
      }),
    ),
  },
  'GET /v1/operator/segment': {
    atAgent: 'withoutAcls',
    summary: 'The network segments; the default one has an empty name',
    needs: ['operator:read'],
    query: ['dc'],
    answer: json(list(string)),
  },
  'GET /v1/operator/usage': {
    atAgent: 'withoutAcls',
    dc: false,
    tenancy: 'namespace',
    summary: 'Numbers of nodes, services and instances, by datacenter',
    needs: ['operator:read'],
    query: CONSISTENCY,
    answer: json(object({ Usage: map(usage), ...queryMeta })),
  },
  'GET /v1/internal/rpc/methods': {
    limitedAs: 'Internal',
    answeredBy: 'agent',
    summary: "The RPC methods of Consul's agents, for the exceptions of rate limits",
    needs: ['operator:read'],
    answer: json(list(string)),
  },
  'GET /v1/operator/utilization': { summary: 'Consul Enterprise only: 404' },
});

export const operator = { ...raft, ...autopilot, ...keyring, ...features, ...status, ...others };
