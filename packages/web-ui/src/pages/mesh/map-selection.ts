import type { AnswerTo } from '../../api/request';
import { nameSeenFrom, type Tenant } from '../../shell/tenant';

export type MeshCall = AnswerTo<'GET /v1/internal/ui/mesh-calls'>['Calls'][number];

/** Names a service of another tenant with that tenant, so that it is not drawn as the local service of the same name. */
export const callSeenFrom = (here: Tenant, call: MeshCall): MeshCall => ({
  ...call,
  Source: nameSeenFrom(here, call.Source, { namespace: call.SourceNamespace, partition: call.SourcePartition }),
  Destination: nameSeenFrom(here, call.Destination, {
    namespace: call.DestinationNamespace,
    partition: call.DestinationPartition,
  }),
});

export const VERDICTS: Readonly<Record<MeshCall['Access'], string>> = {
  allow: 'allowed',
  some: 'depends on the request',
  deny: 'denied',
  unknown: 'intentions not readable',
};

export interface MapFilter {
  /** The service whose surroundings are shown, or ''. */
  readonly focus: string;
  /** How many calls away from the focus a service may be. */
  readonly depth: number;
  readonly text: string;
  readonly only: '' | 'failing' | 'denied';
}

export interface MapPart {
  readonly services: readonly string[];
  readonly calls: readonly MeshCall[];
  /** How many services and calls match the filter. The map has room only for some. */
  readonly matching: { readonly services: number; readonly calls: number };
}

/** Nobody can read more, and the layout would take seconds. */
export const SERVICES_MAX = 60;
const CALLS_MAX = 120;

export const servicesIn = (calls: readonly MeshCall[]): readonly string[] => [
  ...new Set(calls.flatMap(({ Source, Destination }) => [Source, Destination])),
];

/** Chooses what to draw. If there is too much, calls near the focus come first; then denied calls and failing services. */
export function selectPart(
  all: readonly MeshCall[],
  filter: MapFilter,
  isFailing: (service: string) => boolean,
): MapPart {
  const text = filter.text.trim().toLowerCase();
  const failingEnds = ({ Source, Destination }: MeshCall): number =>
    Number(isFailing(Source)) + Number(isFailing(Destination));
  const isWanted = (call: MeshCall): boolean =>
    [call.Source, call.Destination].some((name) => name.toLowerCase().includes(text)) &&
    (filter.only === '' || (filter.only === 'denied' ? call.Access === 'deny' : failingEnds(call) > 0));
  const urgency = (call: MeshCall): number => (call.Access === 'deny' && call.IsRegistered ? 3 : 0) + failingEnds(call);
  const rings = filter.focus === '' ? [all] : ringsAround(all, filter.focus, filter.depth);
  const matching = rings.flatMap((ring) => ring.filter(isWanted).sort((a, b) => urgency(b) - urgency(a)));
  const services = new Set(filter.focus === '' ? [] : [filter.focus]);
  const total = new Set([...services, ...servicesIn(matching)]).size;
  const calls: MeshCall[] = [];
  // Arbitrary healthy calls would only hide the problems of a large mesh.
  const isCrowded = total > SERVICES_MAX && filter.focus === '' && text === '';
  const problems = isCrowded ? matching.filter((call) => urgency(call) > 0) : [];
  for (const call of problems.length > 0 ? problems : matching) {
    const added = [call.Source, call.Destination].filter((name) => !services.has(name));
    if (calls.length === CALLS_MAX || services.size + added.length > SERVICES_MAX) continue;
    for (const name of added) services.add(name);
    calls.push(call);
  }
  // The picture must not move when only the health of a service changes.
  calls.sort((a, b) => a.Source.localeCompare(b.Source) || a.Destination.localeCompare(b.Destination));
  return { services: [...services].sort(), calls, matching: { services: total, calls: matching.length } };
}

/** Returns the calls that lead to the focus and away from it, grouped by their distance. */
function ringsAround(all: readonly MeshCall[], focus: string, depth: number): readonly (readonly MeshCall[])[] {
  const [callers, called] = [new Set([focus]), new Set([focus])];
  const seen = new Set<MeshCall>();
  return Array.from({ length: depth }, () => {
    const inward = all.filter(({ Destination }) => callers.has(Destination));
    const outward = all.filter(({ Source }) => called.has(Source));
    for (const { Source } of inward) callers.add(Source);
    for (const { Destination } of outward) called.add(Destination);
    return [...inward, ...outward].filter((call) => !seen.has(call) && seen.add(call));
  });
}
