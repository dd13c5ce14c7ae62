export type Status = 'passing' | 'warning' | 'critical';

/** One running copy of a service. */
export interface Instance {
  readonly id: string;
  /** Where it is reached: its own address, or else that of its node. */
  readonly address: string;
  readonly port: number;
  readonly tags: readonly string[];
  readonly meta: Readonly<Record<string, string>>;
  /** Its share of the requests, relative to the other instances. */
  readonly weight: number;
  /** That of its worst check. */
  readonly status: Status;
  readonly node: string;
}

/** What the catalog has of an instance. */
export interface InstanceRecord {
  readonly node: { readonly node: string; readonly address: string };
  readonly service: Pick<Instance, 'id' | 'address' | 'port' | 'tags' | 'meta'> & {
    readonly weights: { readonly passing: number; readonly warning: number };
    /** Most instances have failed, so Tribune gives out those that were healthy last. */
    readonly protected: boolean;
  };
  readonly checks: readonly { readonly status: string }[];
}

export function instanceOf({ node, service, checks }: InstanceRecord): Instance {
  const status = worst(checks.map((check) => check.status));
  const { id, address, port, tags, meta, weights } = service;
  const weight = status === 'passing' || service.protected ? weights.passing : weights.warning;
  return { id, address: address || node.address, port, tags, meta, weight, status, node: node.node };
}

function worst(statuses: readonly string[]): Status {
  if (statuses.includes('critical')) return 'critical';
  return statuses.includes('warning') ? 'warning' : 'passing';
}
