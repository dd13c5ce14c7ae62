import type { Pulses } from '../../live/last-hour';
import { failureOf, serviceState, WORST_FIRST } from '../../live/row-state';
import type { NodeRow, ServiceRow } from '../../live/rows';
import type { HealthState } from '../../parts/health';
import { MINUTES, minutesSinceChange } from '../../parts/pulse-bars';

/** A failed node, or a service in trouble, with the services that suffer from it. */
export interface Cause {
  readonly node?: NodeRow;
  readonly service?: ServiceRow;
  readonly state: HealthState;
  readonly symptoms: readonly Symptom[];
}

export interface Symptom {
  readonly row: ServiceRow;
  /** What speaks for it: `its check names 10.4.2.17`. Undefined if it is certain. */
  readonly probably?: string;
}

export interface Situation {
  readonly services: readonly ServiceRow[];
  readonly failedNodes: readonly NodeRow[];
  /** The last hour of each service whose health has changed. */
  readonly pulses: Pulses;
  /** What a service calls, as far as that is known. */
  readonly upstreams: ReadonlyMap<string, readonly string[]>;
  /** The minute in which the health of a service has last changed. */
  readonly serviceTimes: ReadonlyMap<string, number>;
  readonly downSince: (node: string) => number | undefined;
}

/** A service has failed before a node if its minute began this long before. */
const EARLIER_MS = 2 * 60_000;

/** A service that calls a failed one suffers from it if it fell ill within this time after it. */
const MINUTES_LATER_MAX = 10;

export const isInTrouble = (row: ServiceRow): boolean => ['critical', 'warning'].includes(serviceState(row));

/** Groups what is wrong. It orders, and never leaves out a failure. */
export function causesOf(now: Situation): readonly Cause[] {
  const ill = now.services
    .filter(isInTrouble)
    .sort(
      (a, b) =>
        WORST_FIRST.indexOf(serviceState(a)) - WORST_FIRST.indexOf(serviceState(b)) || (a.Name < b.Name ? -1 : 1),
    );
  const parents = parentsOf(ill, now);
  const symptoms = new Map<Failed, Symptom[]>();
  for (const row of ill.filter((one) => parents.has(one))) {
    const root = rootOf(row, parents);
    const symptom = { row, probably: parents.get(row)!.probably };
    const known = symptoms.get(root);
    if (known) known.push(symptom);
    else symptoms.set(root, [symptom]);
  }
  const symptomsOf = (root: Failed): readonly Symptom[] => symptoms.get(root) ?? [];
  return [
    ...now.failedNodes.map((node): Cause => ({ node, state: 'critical', symptoms: symptomsOf(node) })),
    ...ill
      .filter((row) => !parents.has(row))
      .map((service): Cause => ({ service, state: serviceState(service), symptoms: symptomsOf(service) })),
  ];
}

type Failed = NodeRow | ServiceRow;

/** What a service suffers from, and why that is probable. */
interface Parent {
  readonly of: Failed;
  readonly probably?: string;
}

type Parents = ReadonlyMap<Failed, Parent>;

function parentsOf(ill: readonly ServiceRow[], now: Situation): Parents {
  const parents = new Map<Failed, Parent>();
  const failures = new Failures(now, ill);
  for (const row of ill) {
    const candidates = failures.explain(row);
    // Two services that call each other do not explain each other.
    const parent = candidates.find(({ of }) => of !== row && rootOf(of, parents) !== row);
    if (parent) parents.set(row, parent);
  }
  return parents;
}

function rootOf(start: Failed, parents: Parents): Failed {
  const parent = parents.get(start);
  return parent ? rootOf(parent.of, parents) : start;
}

/** Each machine means itself by these. */
const OWN_ADDRESS = /^(127\..*|::1|0\.0\.0\.0|localhost|)$/;

/** What can explain that a service is in trouble: failed nodes and critical services. */
class Failures {
  private readonly nodes: ReadonlyMap<string, NodeRow>;
  private readonly services: ReadonlyMap<string, ServiceRow>;
  private readonly byAddress = new Map<string, Failed>();

  constructor(
    private readonly now: Situation,
    ill: readonly ServiceRow[],
  ) {
    const critical = ill.filter((row) => serviceState(row) === 'critical');
    this.nodes = new Map(now.failedNodes.map((node) => [node.Node, node]));
    this.services = new Map(critical.map((row) => [row.Name, row]));
    for (const node of now.failedNodes) this.put(node.Address, node);
    for (const row of critical) this.put(row.Reason?.Address, row);
  }

  explain(row: ServiceRow): readonly Parent[] {
    const node = this.nodes.get(row.Reason?.Node ?? '');
    // If the node's own check speaks for the service, nothing else is wrong with it.
    if (node && node.Reason?.CheckID === row.Reason!.CheckID) return [{ of: node }];
    const parents = node && !this.failedBefore(row, node) ? [{ of: node }] : [...this.named(row), ...this.called(row)];
    return parents.filter(({ of }) => 'Name' in of || !this.failedBefore(row, of));
  }

  private failedBefore({ Name }: ServiceRow, { Node }: NodeRow): boolean {
    const { serviceTimes, downSince } = this.now;
    return (serviceTimes.get(Name) ?? Infinity) + EARLIER_MS <= (downSince(Node) ?? 0);
  }

  private put(address: string | undefined, of: Failed): void {
    if (address && !OWN_ADDRESS.test(address) && !this.byAddress.has(address)) this.byAddress.set(address, of);
  }

  /** Its check names the address of something that has failed. Most name their own, too, which others on the same node have. */
  private named({ Reason }: ServiceRow): readonly Parent[] {
    if (!Reason) return [];
    return addressesIn(Reason.Output).flatMap((address) => {
      const of = address === Reason.Address ? undefined : this.byAddress.get(address);
      return of ? [{ of, probably: `its check names ${address}` }] : [];
    });
  }

  /** It calls a service that has failed shortly before. */
  private called(row: ServiceRow): readonly Parent[] {
    const minutesOf = ({ Name }: ServiceRow): number => minutesSinceChange(this.now.pulses.get(Name)) ?? MINUTES;
    return (this.now.upstreams.get(row.Name) ?? []).flatMap((name) => {
      const of = this.services.get(name);
      const later = of ? minutesOf(of) - minutesOf(row) : -1;
      return of && !saysTheSame(row, of) && later >= 0 && later <= MINUTES_LATER_MAX
        ? [{ of, probably: `it calls ${name}` }]
        : [];
    });
  }
}

/** Two services with the same error have a common cause, so neither explains the other. */
const saysTheSame = (one: ServiceRow, other: ServiceRow): boolean =>
  Boolean(one.Reason?.Output) && failureOf(one).kind === failureOf(other).kind;

/** Words that can be addresses, without their ports. */
const addressesIn = (text: string): readonly string[] =>
  text.split(/[\s"'()[\]{}<>,;=/]+|->/).flatMap((word) => {
    const address = word.replace(/[:.]+$/, '');
    return address === '' ? [] : [address, address.replace(/:\d+$/, '')];
  });
