import { proxyDestinationId } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { IdMap } from './id-map';
import type { LocalCheckRecord, LocalServiceRecord } from './local-records';

/** What decides the token of a service or check. */
export type Registrant = Pick<LocalServiceRecord, 'token' | 'fromFile'>;

/** A change. A change of `output` alone may be synced later; everything else is synced at once. */
export type LocalChange =
  | { readonly kind: 'service'; readonly id: StoredName; readonly removed?: Registrant }
  /** What servers have set for this node or its services. */
  | { readonly kind: 'overrides' }
  | {
      readonly kind: 'check';
      readonly id: StoredName;
      readonly serviceId: string;
      readonly what: 'row' | 'output';
      readonly removed?: Registrant;
    };

/** The services and checks of this agent, which anti-entropy writes to the catalog. */
export class LocalState {
  private readonly serviceRecords = new IdMap<LocalServiceRecord>();
  /** Ids of sidecar proxies, by the id of their service. */
  private readonly proxyIds = new Map<StoredName, Set<string>>();
  private readonly checkRecords = new IdMap<LocalCheckRecord>();
  /** Check ids by service id; '' for checks of the node. */
  private readonly checkIds = new Map<string, Set<string>>();
  private readonly listeners = new Set<(change: LocalChange) => void>();
  private readonly waiters = new Set<() => void>();
  private currentVersion = 1;
  /** Services that were registered since the last successful sync, and '' for the agent itself after its start. */
  private registered = new Set(['']);

  /** Increases with every change; at least 1. */
  get version(): number {
    return this.currentVersion;
  }

  get checkCount(): number {
    return this.checkRecords.size;
  }

  /** With `ids`, only those that have one of them in any letter case. */
  services(ids?: readonly string[]): readonly LocalServiceRecord[] {
    return ids ? this.serviceRecords.inAnyCase(ids) : [...this.serviceRecords.values()];
  }

  checks(ids?: readonly string[]): readonly LocalCheckRecord[] {
    return ids ? this.checkRecords.inAnyCase(ids) : [...this.checkRecords.values()];
  }

  service(id: string): LocalServiceRecord | undefined {
    return this.serviceRecords.get(id);
  }

  check(id: string): LocalCheckRecord | undefined {
    return this.checkRecords.get(id);
  }

  checksOf(serviceId: string): readonly LocalCheckRecord[] {
    return [...(this.checkIds.get(serviceId) ?? [])].map((id) => this.checkRecords.get(id)!);
  }

  /** The sidecar proxies of a service. */
  proxiesOf(serviceId: StoredName): readonly LocalServiceRecord[] {
    return [...(this.proxyIds.get(serviceId) ?? [])].map((id) => this.serviceRecords.get(id)!);
  }

  /** The ids of all services that have one. */
  proxiedServices(): readonly StoredName[] {
    return [...this.proxyIds.keys()];
  }

  putService(record: LocalServiceRecord): void {
    this.forgetProxy(record.id);
    this.serviceRecords.set(record.id, record);
    const served = servedBy(record);
    if (served !== undefined) this.proxyIds.set(served, (this.proxyIds.get(served) ?? new Set()).add(record.id));
    this.notify({ kind: 'service', id: record.id });
  }

  /** Registered by a user or a definition, not only known from before: it may return to the catalog after a removal. */
  noteRegistration(id: string): void {
    this.registered.add(id);
  }

  /** The ids that were noted since the last call. */
  takeRegistrations(): ReadonlySet<string> {
    const taken = this.registered;
    this.registered = new Set();
    return taken;
  }

  noteOverrides(): void {
    this.notify({ kind: 'overrides' });
  }

  private forgetProxy(id: string): void {
    const before = this.serviceRecords.get(id);
    const served = before && servedBy(before);
    if (served === undefined) return;
    const ids = this.proxyIds.get(served)!;
    ids.delete(id);
    if (ids.size === 0) this.proxyIds.delete(served);
  }

  removeService(id: StoredName): void {
    this.forgetProxy(id);
    const removed = this.serviceRecords.get(id);
    if (this.serviceRecords.delete(id)) this.notify({ kind: 'service', id, removed });
  }

  /**
   * If only the output differs, the change is a change of output; an equal record is no change. The first output of a
   * check is always synced at once.
   */
  putCheck(record: LocalCheckRecord): void {
    const { id, serviceId } = record;
    const before = this.checkRecords.get(id);
    if (before && before.serviceId !== serviceId) this.forgetCheck(before);
    this.checkRecords.set(id, record);
    this.checkIds.set(serviceId, (this.checkIds.get(serviceId) ?? new Set()).add(id));
    if (!before || !isSameButState(before, record) || before.state.status !== record.state.status) {
      this.notify({ kind: 'check', id, serviceId, what: 'row' });
    } else if (before.state.output !== record.state.output) {
      this.notify({ kind: 'check', id, serviceId, what: before.state.output === '' ? 'row' : 'output' });
    }
  }

  removeCheck(id: StoredName): void {
    const before = this.checkRecords.get(id);
    if (!before) return;
    this.forgetCheck(before);
    this.notify({ kind: 'check', id, serviceId: before.serviceId, what: 'row', removed: before });
  }

  private forgetCheck({ id, serviceId }: LocalCheckRecord): void {
    this.checkRecords.delete(id);
    const ids = this.checkIds.get(serviceId)!;
    ids.delete(id);
    if (ids.size === 0) this.checkIds.delete(serviceId);
  }

  /** Calls the listener for every change, synchronously. */
  follow(listener: (change: LocalChange) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Resolves with the version when it is above `version`, or with the current one when `signal` aborts. */
  async changed(version: number, signal: AbortSignal): Promise<number> {
    if (this.currentVersion > version || signal.aborted) return this.currentVersion;
    await new Promise<void>((resolve) => {
      const done = (): void => {
        this.waiters.delete(done);
        signal.removeEventListener('abort', done);
        resolve();
      };
      this.waiters.add(done);
      signal.addEventListener('abort', done, { once: true });
    });
    return this.currentVersion;
  }

  private notify(change: LocalChange): void {
    this.currentVersion++;
    for (const listener of this.listeners) listener(change);
    for (const wake of [...this.waiters]) wake();
  }
}

/** The id of the service whose sidecar this is; undefined for most services. */
const servedBy = ({ service }: LocalServiceRecord): StoredName | undefined =>
  service.kind === 'connect-proxy' ? proxyDestinationId(service) : undefined;

function isSameButState(a: LocalCheckRecord, b: LocalCheckRecord): boolean {
  return (
    a.definition === b.definition &&
    a.name === b.name &&
    a.notes === b.notes &&
    a.serviceId === b.serviceId &&
    a.serviceName === b.serviceName &&
    a.serviceTags === b.serviceTags &&
    a.type === b.type &&
    a.exposedPort === b.exposedPort &&
    a.token === b.token &&
    a.fromFile === b.fromFile
  );
}
