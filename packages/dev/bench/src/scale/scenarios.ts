import { setTimeout as pause } from 'node:timers/promises';
import { eventually, type WaitOptions } from '@tribune/testkit';
import { inParallel } from './api';
import type { Datacenter } from './datacenter';
import type { VirtualPool } from './gossip/virtual-pool';
import { membersOf, nodeOf, ZONES, type Plan } from './plan';
import type { Zones } from './zones';

export interface Run {
  readonly plan: Plan;
  readonly datacenter: Datacenter;
  readonly zones: Zones;
  /** Only virtual agents need one. */
  readonly pool: VirtualPool | undefined;
  readonly idleMs: number;
  /** The nodes that the scenario has made fail. */
  readonly victims: Set<string>;
  /** Options for `eventually` that end a wait when the time of the run is over. */
  waiting(): WaitOptions;
  /** Waits until all members are ready and have seen the change. */
  allHaveSeen(change: number): Promise<void>;
}

export interface Scenario {
  readonly name: string;
  readonly title: string;
  /** Elections are part of the scenario. */
  readonly losesLeader?: boolean;
  play(run: Run): Promise<void>;
}

const WAVES = 5;
const LOGINS = 500;
const FAILING_ZONE = ZONES - 1;
/** A server may have this many proxies more than its share before it moves some. */
const balanced = (members: number): number => Math.max(100, Math.ceil(Math.ceil(members / 3) * 1.1));

const changeForAll = async (run: Run): Promise<void> => run.allHaveSeen(await run.datacenter.change());

async function start(run: Run): Promise<void> {
  const change = await run.datacenter.change();
  await run.pool?.start();
  run.zones.order({ kind: 'start' });
  await run.allHaveSeen(0);
  // Applications that watched from the beginning would get each instance of their upstreams as a change of its own.
  run.zones.order({ kind: 'watch' });
  await run.allHaveSeen(change);
}

async function deploy(run: Run): Promise<void> {
  for (let wave = 0; wave < WAVES; wave++) {
    run.zones.order({ kind: 'deploy', wave, waves: WAVES });
    await run.allHaveSeen(0);
  }
}

/** Nomad and Kubernetes create a token for each workload, and delete it when the workload ends. */
async function logInAndOut({ datacenter: { api } }: Run): Promise<void> {
  for (let login = 0; login < LOGINS; login++) {
    const ServiceIdentities = [{ ServiceName: `job-${login}` }];
    const { AccessorID } = await api.write<{ AccessorID: string }>('PUT', '/acl/token', { ServiceIdentities });
    await api.write('DELETE', `/acl/token/${AccessorID}`);
  }
}

async function killLeader(run: Run): Promise<void> {
  const leader = await run.datacenter.leader();
  run.victims.add(leader.name);
  await run.datacenter.kill(leader);
  await changeForAll(run);
}

async function returnServer(run: Run): Promise<void> {
  const { datacenter, zones, plan } = run;
  for (const server of datacenter.servers) if (!server.isRunning) server.start();
  const isRedundant = async (): Promise<boolean> =>
    (await datacenter.api.send('GET', '/operator/autopilot/health')).body.includes('"FailureTolerance":1');
  await eventually('three healthy servers', isRedundant, run.waiting());
  const isBalanced = async (): Promise<boolean> =>
    Math.max(...(await zones.progress(0)).servers) <= balanced(plan.members);
  await eventually('balanced servers', isBalanced, run.waiting());
  await changeForAll(run);
}

async function coldStart(run: Run): Promise<void> {
  const { datacenter } = run;
  for (const { name } of datacenter.servers) run.victims.add(name);
  await Promise.all(datacenter.servers.map((server) => datacenter.kill(server)));
  for (const server of datacenter.servers) server.start();
  await changeForAll(run);
}

/** Gossip finds failed agents. The nodes of proxies have none, so their platform reports them. */
async function failZone(run: Run): Promise<void> {
  const { plan, datacenter, zones, pool, victims } = run;
  const nodes = new Set(membersOf(plan, FAILING_ZONE).map((member) => nodeOf(plan, member)));
  for (const node of nodes) victims.add(node);
  zones.fail(FAILING_ZONE);
  pool?.fail(FAILING_ZONE);
  if (plan.kind === 'proxies')
    await inParallel([...nodes], 16, (Node) =>
      datacenter.api.write('PUT', '/catalog/register', {
        Node,
        SkipNodeUpdate: true,
        Check: { Name: 'node', Status: 'critical' },
      }),
    );
  else
    await eventually(
      'the failures are noticed',
      () => {
        const failed = new Set(datacenter.failures());
        return [...nodes].every((node) => failed.has(node));
      },
      { ...run.waiting(), pauseMs: 200 },
    );
  await changeForAll(run);
}

/** They are played in this order. The failed zone is the last, as it does not return. */
export const SCENARIOS: readonly Scenario[] = [
  { name: 'start', title: 'all start', play: start },
  { name: 'idle', title: 'idle', play: ({ idleMs }) => pause(idleMs) },
  { name: 'change', title: 'one change reaches all', play: changeForAll },
  { name: 'deploy', title: 'rolling deploy', play: deploy },
  { name: 'tokens', title: `${LOGINS} tokens are created and deleted`, play: logInAndOut },
  { name: 'leader', title: 'leader killed, until a change reaches all', losesLeader: true, play: killLeader },
  { name: 'return', title: 'that server returns and takes its share', play: returnServer },
  { name: 'cold', title: 'cold start of all servers, until a change reaches all', losesLeader: true, play: coldStart },
  { name: 'zone', title: 'one of three zones fails', play: failZone },
];
