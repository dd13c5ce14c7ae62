import { countOf, since, type Distribution } from '@tribune/platform';

export type Labels = Readonly<Record<string, string>>;

/** A metric of Consul, and which of ours measures it. */
export interface ConsulMetric {
  /** Without the prefix. */
  readonly name: string;
  readonly type: 'gauge' | 'counter' | 'sample';
  readonly help: string;
  /** The name of our metric. */
  readonly from: string;
  /** Only its series with these labels. */
  readonly where?: Labels;
  /** Not its series with these labels. */
  readonly except?: Labels;
  /** Client agents measure it, too, and Consul's do not tell it. */
  readonly onServers?: boolean;
  /** Its labels, with their names in Consul. Series that differ in others only are added up. */
  readonly labels?: Labels;
  /** How Consul writes the values of labels. */
  readonly spelled?: (value: string) => string;
  /** Only this number of a histogram. */
  readonly part?: 'count' | 'sum';
  /** The agent's own name or datacenter, which Consul adds as a label. */
  readonly own?: 'node' | 'datacenter';
  /** From our unit to Consul's. @default 1000 for samples: seconds to milliseconds */
  readonly scale?: number;
  /** It is a time, and Consul tells the seconds until then. */
  readonly isDeadline?: boolean;
  /** A part was timed; this counter of ours has all. `where` and `except` choose its series. */
  readonly countedBy?: { readonly from: string; readonly where?: Labels; readonly except?: Labels };
}

interface Named {
  readonly name: string;
  readonly help: string;
  readonly labels: Labels;
}

export type Sample = Named & { readonly type: 'sample'; readonly distribution: Distribution };
export type Level = Named & { readonly type: 'gauge' | 'counter'; readonly value: number };
/** One series under Consul's name, counted since the start of the process. */
export type Series = Sample | Level;

export const keyOf = ({ name, labels }: Pick<Series, 'name' | 'labels'>): string =>
  Object.entries(labels).reduce((key, [label, value]) => `${key};${label}=${value}`, name);

/** Gauges as they are; of counters and samples what is new. */
export function increaseOf(now: readonly Series[], earlier: ReadonlyMap<string, Series>): readonly Series[] {
  return now.flatMap((one): readonly Series[] => {
    const before = earlier.get(keyOf(one));
    if (one.type === 'gauge') return [one];
    if (one.type === 'sample') {
      const distribution = since(one.distribution, (before as Sample | undefined)?.distribution);
      return countOf(distribution) > 0 ? [{ ...one, distribution }] : [];
    }
    const value = one.value - ((before as Level | undefined)?.value ?? 0);
    return value > 0 ? [{ ...one, value }] : [];
  });
}
