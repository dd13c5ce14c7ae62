import type { Agent } from '../../deployment';
import { TOKENS } from '../../settings';
import { CATALOG } from '../../workloads/subjects';
import type { Answer, Found, InstanceReader } from '../model';
import type { World } from '../world';
import { foundIn, type GrpcInstance, type HealthRow } from './queries';

const REVIEW_MS = 500;
const token = TOKENS.application;

/** One way to keep a copy of some instances. */
export interface Watch extends Pick<InstanceReader, 'via' | 'services' | 'selection'> {
  /** Returns the error that has ended it. */
  follow(world: World, agent: Agent, see: (copy: readonly Found[]) => void): Promise<string>;
}

/** Checks the copy when it changes, which may be too early, and also while it does not, which may be too late. */
export function keepWatching(world: World, agent: Agent, watch: Watch, checker = world.checker): void {
  const reader: InstanceReader = { ...watch, agent: agent.name, consistency: 'stale' };
  let copy: Answer = 'no response';
  const see = (answer: Answer): void => world.report(checker.check(reader, world.since(), (copy = answer)));
  world.repeat(async () => {
    see(await watch.follow(world, agent, see));
    await world.pause(1_000);
  });
  world.spawn(async () => {
    for (await world.pause(2_000); ; await world.pause(REVIEW_MS)) see(copy);
  });
}

export const blockingQuery = (service: string, mode: string): Watch => ({
  ...{ via: `blocking /health/service/${service}?passing${mode}`, services: [service], selection: 'passing' },
  async follow({ cluster, ended: signal }, agent, see) {
    for (let index = 0; ;) {
      const path = `/health/service/${service}?passing${mode}&index=${index}&wait=20s`;
      const response = await cluster.clients.http(agent, { path, token, signal });
      if (response.status !== 200) return `${response.status} ${response.text}`;
      see(foundIn(JSON.parse(response.text) as HealthRow[]));
      index = (response.index ?? 0) < index ? 0 : (response.index ?? 0);
    }
  },
});

/** Follows the manual's three steps for `since`. */
export const bulkHealth = (services: readonly string[]): Watch => ({
  ...{ via: 'bulk health with since', services, selection: 'registered' },
  async follow({ cluster, ended: signal }, agent, see) {
    const copy = new Map<string, Found[]>();
    for (let position = ''; ;) {
      const path = `/health/services?service=${services.join('&service=')}&wait=20s${position}`;
      const { status, text, index, headers = {} } = await cluster.clients.http(agent, { path, token, signal });
      if (status !== 200) return `${status} ${text}`;
      if (headers['x-tribune-complete'] === 'true') copy.clear();
      for (const { Name, Instances } of JSON.parse(text) as { Name: string; Instances: HealthRow[] }[])
        copy.set(Name, foundIn(Instances));
      see([...copy.values()].flat());
      position = `&index=${index}&since=${String(headers['x-tribune-cursor'])}`;
    }
  },
});

interface WatchEvent {
  readonly snapshot?: { readonly instances: readonly GrpcInstance[]; readonly more: boolean };
  readonly delta?: {
    readonly more: boolean;
    readonly upserts: readonly GrpcInstance[];
    readonly removals: readonly { serviceId: string }[];
  };
}

export const grpcWatch = (service: string): Watch => ({
  ...{ via: `gRPC Watch ${service}`, services: [service], selection: 'usable' },
  async follow({ cluster, ended }, agent, see) {
    const copy = new Map<string, GrpcInstance>();
    let awaitsPart = false;
    const apply = ({ snapshot, delta }: WatchEvent): void => {
      if (snapshot && !awaitsPart) copy.clear();
      for (const { serviceId } of delta?.removals ?? []) copy.delete(serviceId);
      for (const instance of snapshot?.instances ?? delta?.upserts ?? []) copy.set(instance.service.id, instance);
      awaitsPart = (snapshot ?? delta)?.more === true;
      if (awaitsPart) return;
      const usable = [...copy.values()].filter(({ status }) => status !== 'critical');
      see(usable.map((instance) => ({ address: instance.service.address })));
    };
    const call = { service: CATALOG, method: 'Watch', token, request: { service } } as const;
    return (await cluster.clients.stream(agent, call, ended, (stream) => stream.on('data', apply))).text;
  },
});
