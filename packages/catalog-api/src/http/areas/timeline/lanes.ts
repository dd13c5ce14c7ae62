import { isOverrideCheck, type HealthCheck } from '@tribune/model';
import type { Change } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { isProxy, isSidecarOf } from './sidecars';

/** Something that has changed, and what it was before its first change. */
interface Lane {
  /** `registered`, or the status of a check; '' if it did not exist. */
  AtStart: string;
  /** In the form of `/v1/events`. */
  readonly Changes: object[];
}

interface CheckLane extends Lane {
  readonly CheckID: string;
  readonly Name: string;
  /** It is a check of the instance's sidecar proxy. */
  readonly IsSidecar?: true;
}

/** An instance, or the node itself. */
interface Place extends Lane {
  readonly Node: string;
  readonly ServiceID?: string;
  readonly ServiceName?: string;
  readonly Checks: CheckLane[];
}

type InstanceRow = Extract<Change, { readonly table: 'services' }>['row'];

/** The lanes of a timeline. First come the rows as they are now, then their changes from the newest to the oldest. */
export class Lanes {
  private readonly nodes = new Map<string, Place>();
  private readonly instances = new Map<string, Place>();
  /** The newest registration of each instance, under the same key as its place. */
  private readonly rows = new Map<string, InstanceRow>();
  private readonly overrides = new Set<CheckLane>();
  private readonly storedNames = new Set<StoredName>();

  /** The nodes that were named. */
  get nodeNames(): readonly StoredName[] {
    return [...this.storedNames];
  }

  addNode(node: StoredName, checks: readonly HealthCheck[]): void {
    this.nodeNamed(node).AtStart = REGISTERED;
    for (const check of checks) this.laneOf(check).AtStart = check.status;
  }

  addInstance(instance: InstanceRow, checks: readonly HealthCheck[]): void {
    this.registered(instance).AtStart = REGISTERED;
    for (const check of checks) this.laneOf(check).AtStart = check.status;
  }

  addChange(change: Change, json: object): void {
    const lane = this.changed(change);
    if (!lane) return;
    lane.Changes.push(json);
    const before = change.op === 'delete' ? change.row : change.before;
    lane.AtStart = before === undefined ? '' : 'status' in before ? before.status : REGISTERED;
  }

  /** Keeps only the instances of a service, and gives each the checks of its sidecar proxies. */
  mergeSidecars(service: StoredName): void {
    const proxiesOn = new Map<StoredName, InstanceRow[]>();
    const rows = [...this.rows.values()];
    for (const row of rows.filter(isProxy)) proxiesOn.set(row.node, [...(proxiesOn.get(row.node) ?? []), row]);
    for (const row of rows) {
      const sidecars = (proxiesOn.get(row.node) ?? []).filter((proxy) => isSidecarOf(proxy, row));
      const lanes = sidecars
        .flatMap((proxy) => this.instanceOf(proxy).Checks)
        .filter((lane) => !this.overrides.has(lane));
      this.instanceOf(row).Checks.push(
        ...lanes.map((lane) => ({ ...lane, Changes: [...lane.Changes], IsSidecar: true as const })),
      );
    }
    const name = localName(service).toLowerCase();
    for (const [key, { ServiceName }] of this.instances)
      if (ServiceName!.toLowerCase() !== name) this.instances.delete(key);
  }

  /** The members of the answer. */
  finish(): { readonly Nodes: readonly object[]; readonly Instances: readonly object[] } {
    const [nodes, instances] = [[...this.nodes.values()], [...this.instances.values()]];
    for (const place of [...nodes, ...instances]) for (const lane of [place, ...place.Checks]) lane.Changes.reverse();
    return { Nodes: nodes, Instances: instances };
  }

  private changed({ table, row }: Change): Lane | undefined {
    switch (table) {
      case 'nodes':
        return this.nodeNamed(row.node);
      case 'services':
        return this.registered(row);
      case 'checks':
        return this.laneOf(row);
      default:
        return undefined;
    }
  }

  private laneOf(check: HealthCheck): CheckLane {
    const { node, serviceId, serviceName, checkId, name } = check;
    const place =
      serviceId === '' ? this.nodeNamed(node) : this.instanceOf({ node, id: serviceId, service: serviceName });
    const id = localName(checkId);
    let lane = place.Checks.find(({ CheckID }) => CheckID === id);
    if (!lane) place.Checks.push((lane = { CheckID: id, Name: name, AtStart: '', Changes: [] }));
    if (isOverrideCheck(check)) this.overrides.add(lane);
    return lane;
  }

  private nodeNamed(node: StoredName): Place {
    const key = node.toLowerCase();
    let place = this.nodes.get(key);
    if (!place) {
      this.storedNames.add(node);
      this.nodes.set(key, (place = { Node: localName(node), AtStart: '', Changes: [], Checks: [] }));
    }
    return place;
  }

  private registered(row: InstanceRow): Place {
    if (!this.rows.has(keyOf(row))) this.rows.set(keyOf(row), row);
    return this.instanceOf(row);
  }

  private instanceOf({ node, id, service }: Pick<InstanceRow, 'node' | 'id' | 'service'>): Place {
    const key = keyOf({ node, id });
    let place = this.instances.get(key);
    if (!place) {
      this.storedNames.add(node);
      place = {
        Node: localName(node),
        ServiceID: localName(id),
        ServiceName: localName(service),
        AtStart: '',
        Changes: [],
        Checks: [],
      };
      this.instances.set(key, place);
    }
    return place;
  }
}

const keyOf = ({ node, id }: Pick<InstanceRow, 'node' | 'id'>): string => `${node}\0${id}`.toLowerCase();

const REGISTERED = 'registered';
