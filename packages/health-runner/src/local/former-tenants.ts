import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { StateApi } from '@tribune/protocol';
import { TENANT_KINDS, tenantIdOf, type View } from '@tribune/state-store';
import { isQualified, qualifyLike, tenantOf, type StoredName } from '@tribune/tenancy';
import type { ViewOfToken } from '../checks/alias/token-views';
import type { AgentStore } from '../persistence/agent-store';
import type { LocalCheckRecord, LocalServiceRecord } from './local-records';
import type { LocalState } from './local-state';
import type { Registrar } from './registrar';

export interface FormerTenantsCollaborators {
  readonly local: LocalState;
  readonly registrar: Registrar;
  readonly store: AgentStore['tenants'];
  readonly state: Pick<StateApi, 'readFence'>;
  readonly view: View;
  readonly viewOfToken: ViewOfToken;
  /** Is called when a tenant has been replaced. The catalog lacks the registrations that have stayed. */
  readonly replaced: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

const TOPICS = TENANT_KINDS.map((of) => ({ kind: 'entries', of }) as const);
const WATCH = TENANT_KINDS.map((kind) => `entries/${kind}`);
/** A request waits at most this long for the servers to confirm which tenant has a name. */
const CONFIRM_MS = 2_000;
const RETRY_MS = 1_000;

/**
 * Removes what a tenant has registered by the API, once another tenant has taken its name. A deletion alone removes nothing, because
 * it can be undone. Definitions in files are those of the agent's operator, and stay. A service that was registered while no server
 * confirmed its tenant can belong to either, so it is removed only if its token has been deleted.
 */
export class FormerTenants {
  /** The IDs of the tenants with registrations, by the prefix of their names. An ID is undefined until it has been read. */
  private readonly ids = new Map<StoredName, string | undefined>();
  /** These services were registered after the last confirmation of the IDs, and without one of their own. */
  private readonly unconfirmed = new Set<StoredName>();
  /** For each prefix, the ID of a registration that had it. While that one exists, no other needs to be searched. */
  private witnesses = new Map<StoredName, StoredName>();
  private running = new AbortController();
  private isWatching = false;
  private isRetrying = false;
  private hasTopics = false;
  private verifying: Promise<void> | undefined;
  private registering = 0;

  constructor(private readonly collaborators: FormerTenantsCollaborators) {}

  /** Call this after the stored registrations have been restored. */
  async start(): Promise<void> {
    this.running = new AbortController();
    const prefixes = this.prefixesInUse();
    if (prefixes.size === 0) return;
    const stored = await this.collaborators.store.load();
    for (const prefix of [...prefixes, ...stored.keys()]) this.ids.set(prefix, stored.get(prefix)?.id);
    for (const { unconfirmed = [] } of stored.values()) for (const id of unconfirmed) this.unconfirmed.add(id);
    this.watch();
    void this.verify();
    void this.retryUntilConfirmed();
  }

  stop(): void {
    this.running.abort();
  }

  /** Resolves when no known registration is that of a former tenant, or the servers do not tell. Undefined if there is no wait. */
  settled(): Promise<void> | undefined {
    if (this.verifying || this.ids.size === 0 || this.collaborators.view.disconnectedMs > 0) return this.verifying;
    if (!this.hasTopics || this.changed().length > 0) void this.verify();
    return this.verifying;
  }

  /** Runs a registration with this stored name, so that it counts as one of the tenant that has the name now. */
  async register<T>(name: StoredName, work: (isConfirmed: boolean) => Promise<T>): Promise<T> {
    if (!isQualified(name)) return work(true);
    const prefix = qualifyLike(name, '');
    this.registering++;
    try {
      if (!this.ids.has(prefix)) {
        this.ids.set(prefix, undefined);
        // An earlier run can have left the ID of a tenant without registrations.
        await this.collaborators.store.remove(prefix);
      }
      this.watch();
      // A feed that has only just ended is about to reopen, for example with a new token.
      return await work(this.collaborators.view.disconnectedMs < CONFIRM_MS && (await this.verify()));
    } finally {
      if (--this.registering === 0) await this.forgetUnused();
    }
  }

  registerService<T>(id: StoredName, work: () => Promise<T>): Promise<T> {
    return this.register(id, async (isConfirmed) => {
      const prefix = qualifyLike(id, '');
      if (this.ids.get(prefix) !== undefined && !(isConfirmed && this.isVisible(id))) {
        this.unconfirmed.add(id);
        void this.retryUntilConfirmed();
        await this.save(prefix);
      }
      return work();
    });
  }

  private async retryUntilConfirmed(): Promise<void> {
    if (this.isRetrying) return;
    const { view, clock } = this.collaborators;
    const { signal } = this.running;
    for (this.isRetrying = true; this.unconfirmed.size > 0 && !signal.aborted;) {
      await sleep(clock, RETRY_MS, signal, (wake) => view.park(WATCH, wake));
      const canConfirm = view.disconnectedMs === 0 && [...this.unconfirmed].some((id) => this.isVisible(id));
      if (canConfirm && !signal.aborted) await this.confirm();
    }
    this.isRetrying = false;
  }

  /** Returns whether the tenant of a name exists, and the agent may read it. */
  private isVisible(name: StoredName): boolean {
    return tenantIdOf(this.collaborators.view.tables, tenantOf(name)) !== undefined;
  }

  private watch(): void {
    if (this.isWatching) return;
    this.isWatching = true;
    void this.follow(this.running.signal).finally(() => (this.isWatching = this.hasTopics = false));
  }

  private async follow(signal: AbortSignal): Promise<void> {
    const { view, clock } = this.collaborators;
    while (!signal.aborted) {
      try {
        await view.withTopics(TOPICS, async () => {
          for (this.hasTopics = true; !signal.aborted; await this.nextChange(signal)) void this.settled();
        });
      } catch {
        await sleep(clock, RETRY_MS, signal);
      }
    }
  }

  private nextChange(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        unpark();
        signal.removeEventListener('abort', end);
        resolve();
      };
      const unpark = this.collaborators.view.park(WATCH, end);
      signal.addEventListener('abort', end);
    });
  }

  /** Returns whether the IDs were confirmed in time. */
  private async verify(): Promise<boolean> {
    const waiting = new AbortController();
    const outcome = Promise.race([this.confirm(), sleep(this.collaborators.clock, CONFIRM_MS, waiting.signal)]);
    const verifying = outcome.then(() => {
      waiting.abort();
      if (this.verifying === verifying) this.verifying = undefined;
    });
    this.verifying = verifying;
    return (await outcome) === true;
  }

  private async confirm(): Promise<boolean> {
    const { view, logger } = this.collaborators;
    try {
      return await view.withTopics(TOPICS, () => this.replaceIds());
    } catch (error) {
      logger.debug('the tenants of the registrations cannot be read', { error: messageOf(error) });
      return false;
    }
  }

  /** An outdated view can show an earlier tenant, so only a current one decides. Returns whether there was one. */
  private async replaceIds(): Promise<boolean> {
    const { view, state } = this.collaborators;
    const { signal } = this.running;
    const earlier = [...this.unconfirmed];
    const fence = await state.readFence();
    if (fence.kind !== 'confirmed') return false;
    await view.atLeast(fence.revision);
    const deleted = this.changed().length > 0 ? await this.deletedTokens() : [];
    if (signal.aborted) return false;
    const replacements = this.changed().map(async ([prefix, id]) => {
      const isReplaced = this.ids.get(prefix) !== undefined;
      this.ids.set(prefix, id);
      if (isReplaced) await this.remove(prefix, deleted);
      await this.save(prefix);
      if (isReplaced) this.collaborators.replaced();
    });
    const confirmed = earlier.filter((id) => this.isVisible(id));
    for (const id of confirmed) this.unconfirmed.delete(id);
    await Promise.all(replacements);
    await Promise.all([...new Set(confirmed.map((id) => qualifyLike(id, '')))].map((prefix) => this.save(prefix)));
    return true;
  }

  private async save(prefix: StoredName): Promise<void> {
    const id = this.ids.get(prefix);
    const unconfirmed = [...this.unconfirmed].filter((service) => service.startsWith(prefix));
    if (id !== undefined)
      await this.collaborators.store.put(prefix, unconfirmed.length > 0 ? { id, unconfirmed } : { id });
  }

  private isUnconfirmed(record: LocalServiceRecord | LocalCheckRecord): boolean {
    const unconfirmed: ReadonlySet<string> = this.unconfirmed;
    const service = 'serviceId' in record ? this.collaborators.local.service(record.serviceId) : record;
    return service !== undefined && [service.id, service.sidecarOf].some((id) => unconfirmed.has(id));
  }

  /** Returns the tokens of unconfirmed registrations that the servers no longer know. Rejects if they do not tell. */
  private async deletedTokens(): Promise<readonly string[]> {
    const { local } = this.collaborators;
    const records = [...local.services(), ...local.checks()].filter((record) => this.isUnconfirmed(record));
    const deleted: string[] = [];
    for (const token of new Set(records.map((record) => record.token)))
      if (token !== '' && (await this.isRefused(token))) deleted.push(token);
    return deleted;
  }

  private isRefused(token: string): Promise<boolean> {
    let view: ReturnType<ViewOfToken>;
    return new Promise<boolean>((resolve, reject) => {
      view = this.collaborators.viewOfToken(token, () => resolve(true));
      if (!view) return resolve(false);
      void view.start();
      Promise.resolve(view.withTopics(TOPICS, () => false)).then(resolve, reject);
    }).finally(() => view?.stop());
  }

  /** An earlier version that updates a partition drops its ID, which does not make it another one. */
  private changed(): readonly (readonly [prefix: StoredName, id: string])[] {
    return [...this.ids].flatMap(([prefix, known]) => {
      const id = tenantIdOf(this.collaborators.view.tables, tenantOf(prefix));
      return id !== undefined && id !== known && (id !== '' || known === undefined) ? [[prefix, id] as const] : [];
    });
  }

  private async remove(prefix: string, deletedTokens: readonly string[]): Promise<void> {
    const { local, registrar, logger } = this.collaborators;
    const isFormer = (record: LocalServiceRecord | LocalCheckRecord): boolean =>
      !record.fromFile &&
      record.id.startsWith(prefix) &&
      (!this.isUnconfirmed(record) || deletedTokens.includes(record.token));
    const services = local.services().filter(isFormer);
    for (const { id } of services) logger.info('removed a service of a deleted tenant', { service: id });
    await Promise.all([
      ...services.map(({ id }) => registrar.deregisterService(id)),
      ...local.checks().flatMap((check) => (isFormer(check) ? registrar.deregisterCheck(check.id) : [])),
    ]);
  }

  private prefixesInUse(): ReadonlySet<StoredName> {
    const { local } = this.collaborators;
    const isRegistered = (id: StoredName | undefined): boolean =>
      id !== undefined && [local.service(id), local.check(id)].some((record) => record?.fromFile === false);
    if (this.ids.size === 0 || ![...this.ids.keys()].every((prefix) => isRegistered(this.witnesses.get(prefix)))) {
      const registered = [...local.services(), ...local.checks()].filter(
        ({ id, fromFile }) => !fromFile && isQualified(id),
      );
      this.witnesses = new Map(registered.map(({ id }) => [qualifyLike(id, ''), id]));
    }
    return new Set(this.witnesses.keys());
  }

  private async forgetUnused(): Promise<void> {
    const used = this.prefixesInUse();
    for (const id of this.unconfirmed) if (!this.collaborators.local.service(id)) this.unconfirmed.delete(id);
    const unused = [...this.ids.keys()].filter((prefix) => !used.has(prefix));
    for (const prefix of unused) this.ids.delete(prefix);
    await Promise.all(unused.map((prefix) => this.collaborators.store.remove(prefix)));
  }
}
