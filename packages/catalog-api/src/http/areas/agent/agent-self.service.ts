import { arch, cpus } from 'node:os';
import { Inject, Injectable } from '@nestjs/common';
import { memberRecord, sortedMap } from '@tribune/http-api';
import { BUILD, sleep, systemClock } from '@tribune/platform';
import { MESH_FAMILY_META, type Member } from '@tribune/model';
import type { AgentApi, MembershipApi, StateApi } from '@tribune/protocol';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { SYSTEM_NAME } from '@tribune/platform/system';
import type { CatalogApiOptions, GrpcPorts } from '../../../wiring/options';
import { AGENT, MEMBERSHIP, OPTIONS, STATE } from '../../../wiring/tokens';
import { debugConfigJson } from './debug-config.json';

type Groups = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The initial coordinate (Vivaldi with eight dimensions, Serf's defaults). */
const INITIAL_COORDINATE = { vec: [0, 0, 0, 0, 0, 0, 0, 0], error: 1.5, adjustment: 0, height: 1e-5 };

/** Programs ask whether their agent is alive, also while its `raft-core` does not respond. Those figures are then left out. */
const STATS_WAIT_MS = 1_000;

/** `/v1/agent/self`, collected from the agent's services. Statistics of an unreachable service are left out. */
const WILDCARDS: Readonly<Record<string, string>> = { ipv4: '0.0.0.0', ipv6: '::' };

@Injectable()
export class AgentSelfService {
  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(STATE) private readonly state: StateApi,
  ) {}

  /** Clients use namespaces only if the version has the build metadata `ent`. */
  async self(hasTenants: boolean): Promise<object> {
    const { agent, membership } = this;
    const [node, member, stats] = await Promise.all([agent.node(), membership.localMember(), this.stats(hasTenants)]);
    const coordinate = (await membership.coordinate('lan', node.node)) ?? INITIAL_COORDINATE;
    return {
      Config: this.config(member, node.meta[MESH_FAMILY_META], hasTenants),
      DebugConfig: debugConfigJson(this.options),
      Coord: {
        Vec: coordinate.vec,
        Error: coordinate.error,
        Adjustment: coordinate.adjustment,
        Height: coordinate.height,
      },
      Member: memberRecord.print(member, hasTenants),
      Stats: stats,
      Meta: sortedMap(node.meta),
      xDS: xdsJson(this.options.grpcPorts),
    };
  }

  private config({ address }: Member, meshFamily: string | undefined, hasTenants: boolean): object {
    const { datacenter, primaryDatacenter = datacenter, nodeName, nodeId, server, version } = this.options;
    return {
      Datacenter: datacenter,
      PrimaryDatacenter: primaryDatacenter,
      NodeName: nodeName,
      NodeID: nodeId,
      ...(hasTenants && { Partition: this.options.partition ?? DEFAULT_NAME }),
      Revision: BUILD.revision,
      Server: server,
      Version: hasTenants ? `${version}+ent` : version,
      BuildDate: BUILD.date,
      // Commands take the family of the mesh from this.
      BindAddr: WILDCARDS[meshFamily ?? ''] ?? address,
    };
  }

  private async stats(hasTenants: boolean): Promise<Record<string, unknown> | null> {
    const { agent, membership, state } = this;
    const noStats = (): Groups => ({});
    const [services, checks, gossip, consensus] = await Promise.all([
      agent.services(),
      agent.checks(),
      membership.stats().catch(noStats),
      Promise.race([state.stats().catch(noStats), sleep(systemClock, STATS_WAIT_MS).then(noStats)]),
    ]);
    const ttls = checks.filter(({ type }) => type === 'ttl').length;
    const groups: Groups = {
      agent: {
        check_monitors: String(checks.filter(({ type }) => type === 'script').length),
        check_ttls: String(ttls),
        checks: String(checks.length),
        services: String(services.length),
      },
      build: {
        prerelease: '',
        revision: BUILD.revision,
        version: this.options.version,
        version_metadata: hasTenants ? 'ent' : '',
      },
      runtime: runtimeStats(),
      ...gossip,
      ...consensus,
    };
    return sortedMap(Object.fromEntries(Object.entries(groups).map(([name, values]) => [name, sortedMap(values)])));
  }
}

/** Those that Consul 2.1 names. Schedulers choose from them what they start; all from 1.33 on work. */
const ENVOY_VERSIONS = ['1.37.2', '1.36.6', '1.35.10', '1.34.14'];

const xdsJson = ({ plaintext, tls }: GrpcPorts): object => ({
  SupportedProxies: { envoy: ENVOY_VERSIONS },
  Port: tls > 0 ? tls : plaintext,
  Ports: { Plaintext: plaintext, TLS: tls },
});

let cpuCount: string | undefined;

/** Names of Go's runtime. `goroutines` counts the active handles of the event loop. */
function runtimeStats(): Record<string, string> {
  // Node reads several files for each processor.
  cpuCount ??= String(cpus().length);
  return {
    arch: arch() === 'x64' ? 'amd64' : arch(),
    cpu_count: cpuCount,
    goroutines: String(process.getActiveResourcesInfo().length),
    max_procs: cpuCount,
    os: SYSTEM_NAME,
    version: `node${process.version}`,
  };
}
