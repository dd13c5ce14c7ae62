import type { AnswerTo } from '../api/request';
import { computed, type ReadonlySignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { minuteOfChange, UNKNOWN, worseRuns } from '../parts/pulse-bars';
import { tenant } from '../shell/router';
import type { Tenant } from '../shell/tenant';
import { allNamespaces } from './all-services';
import { useAnswer } from './answers';
import { nodeState, serviceState, SIDECAR_SUFFIX } from './row-state';
import { nodes, services } from './tables';

/** Bars are two minutes wide. */
const EVERY_MS = 15_000;
const MINUTE_MS = 60_000;

/** `CalmFor`: minutes from the last change to the beginning of this hour. */
type LastHour = Partial<AnswerTo<'GET /v1/health/timeline/services'> & AnswerTo<'GET /v1/health/timeline/nodes'>>;

type What = 'services' | 'nodes';

/** Changes with the health of any service or node. Until the next answer, their times would be those of the change before. */
const states = computed((): string => {
  void [services.version.value, nodes.version.value];
  return [...services.all().map(serviceState), ...nodes.all().map(nodeState)].join();
});

function useHour<T>(what: What, select: (hour: LastHour | undefined) => T): ReadonlySignal<T> {
  // The list first: after its start the agent reads an hour of changes for the first of these answers.
  const isListed = (what === 'services' ? services : nodes).isReady.value;
  const scope = what === 'services' ? allNamespaces() : {};
  const answer = useAnswer(`GET /v1/health/timeline/${what}`, isListed ? scope : undefined, {
    ...{ everyMs: EVERY_MS, follows: states },
  });
  const named = (hour: LastHour | undefined): LastHour | undefined =>
    hour && scope.ns ? withNamesSeenFrom(tenant.value, hour) : hour;
  return useMemo(() => computed(() => select(named(answer.value.data))), [answer]);
}

/** The agent puts the namespace before every name. The pages leave out that of their own. */
function withNamesSeenFrom(here: Tenant, hour: LastHour): LastHour {
  const own = `${here.namespace}/`;
  const renamed = <T>(byName: Readonly<Record<string, T>> = {}): Record<string, T> =>
    Object.fromEntries(
      Object.entries(byName).map(([name, value]) => [name.startsWith(own) ? name.slice(own.length) : name, value]),
    );
  return { ...hour, Services: renamed(hour.Services), CalmFor: renamed(hour.CalmFor) };
}

/** The history of a service includes the failures of its sidecar proxy, as its present state does. */
function pulsesOf(hour: LastHour | undefined): ReadonlyMap<string, string> {
  const pulses = new Map(Object.entries(hour?.Services ?? hour?.Nodes ?? {}));
  for (const [name, runs] of Object.entries(hour?.Services ?? {})) {
    if (!name.endsWith(SIDECAR_SUFFIX)) continue;
    const service = name.slice(0, -SIDECAR_SUFFIX.length);
    pulses.set(service, worseRuns(pulses.get(service), runs));
  }
  return pulses;
}

function calmOf({ Start = '', CalmFor = {} }: LastHour = {}): ReadonlyMap<string, number> {
  const sinceStart = Math.round((Date.now() - Date.parse(Start)) / MINUTE_MS);
  return new Map(Object.entries(CalmFor).map(([name, minutes]) => [name, sinceStart + minutes]));
}

function changesOf(hour: LastHour = {}): ReadonlyMap<string, number> {
  const startMs = Date.parse(hour.Start ?? '');
  const recent = [...pulsesOf(hour)].flatMap(([name, runs]) => {
    const minute = minuteOfChange(runs);
    return minute === undefined ? [] : [[name, startMs + minute * MINUTE_MS] as const];
  });
  const earlier = Object.entries(hour.CalmFor ?? {}).map(([name, ago]) => [name, startMs - ago * MINUTE_MS] as const);
  return new Map([...earlier, ...recent]);
}

/** When the health of something has changed last, to the minute. */
export const useChangeTimes = (what: What): ReadonlySignal<ReadonlyMap<string, number>> => useHour(what, changesOf);

export interface Pulses {
  /** The runs for {@link Pulse}: `UNKNOWN` until the agent has answered, undefined if the health has not changed. */
  get(name: string): string | undefined;
  values(): Iterable<string>;
}

export const NO_ANSWER: Pulses = { get: () => UNKNOWN, values: () => [] };

export const useLastHour = (what: What): ReadonlySignal<Pulses> =>
  useHour(what, (hour) => (hour ? pulsesOf(hour) : NO_ANSWER));

/** Minutes since the last change, of those that have changed in the last week but not in the last hour. */
export const useCalm = (what: What): ReadonlySignal<ReadonlyMap<string, number>> => useHour(what, calmOf);
