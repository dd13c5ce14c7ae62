import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { StateApi } from '@tribune/protocol';
import { TENANT_KINDS, tenantIdOf, type View } from '@tribune/state-store';
import { isQualified, qualifyLike, tenantOf, type StoredName } from '@tribune/tenancy';
import type { AgentStore } from '../persistence/agent-store';
import type { LocalState } from './local-state';
import type { Registrar } from './registrar';

export interface FormerTenantsCollaborators {
  readonly local: LocalState;
  readonly registrar: Registrar;
  readonly store: AgentStore['tenants'];
  readonly state: Pick<StateApi, 'readFence'>;
  readonly view: View;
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
 * it can be undone. Definitions in files are those of the agent's operator, and stay.
 */
export class FormerTenants {
  /** The IDs of the tenants with registrations, by the prefix of their names. An ID is undefined until it has been read. */
  private readonly ids = new Map<StoredName, string | undefined>();
  private running = new AbortController();
  private isWatching = false;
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
    this.watch();
    void this.verify();
  }

  stop(): void {
    this.running.abort();
  }

  /** Resolves when no known registration is that of a former tenant, or the servers do not tell. Undefined if there is no wait. */
  settled(): Promise<void> | undefined {
    if (this.verifying || this.ids.size === 0 || this.collaborators.view.disconnectedMs > 0) return this.verifying;
    return !this.hasTopics || this.changed().length > 0 ? this.verify() : undefined;
  }

  /** Runs a registration with this stored name, so that it counts as one of the tenant that has the name now. */
  async register<T>(name: StoredName, work: () => Promise<T>): Promise<T> {
    if (!isQualified(name)) return work();
    const prefix = qualifyLike(name, '');
    this.registering++;
    try {
      if (!this.ids.has(prefix)) {
        this.ids.set(prefix, undefined);
        // An earlier run can have left the ID of a tenant without registrations.
        await this.collaborators.store.remove(prefix);
      }
      this.watch();
      if (this.collaborators.view.disconnectedMs === 0) await this.verify();
      return await work();
    } finally {
      if (--this.registering === 0) await this.forgetUnused();
    }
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

  private verify(): Promise<void> {
    const { clock, logger } = this.collaborators;
    const waiting = new AbortController();
    const done = this.replaceIds().catch((error: unknown) =>
      logger.debug('the tenants of the registrations cannot be read', { error: messageOf(error) }),
    );
    const verifying = Promise.race([done, sleep(clock, CONFIRM_MS, waiting.signal)]).then(() => {
      waiting.abort();
      if (this.verifying === verifying) this.verifying = undefined;
    });
    return (this.verifying = verifying);
  }

  /** An outdated view can show an earlier tenant, so only a current one decides. */
  private async replaceIds(): Promise<void> {
    const { view, state, store } = this.collaborators;
    const { signal } = this.running;
    await view.withTopics(TOPICS, async () => {
      const fence = await state.readFence();
      if (fence.kind !== 'confirmed') return;
      await view.atLeast(fence.revision);
      if (signal.aborted) return;
      const replacements = this.changed().map(async ([prefix, id]) => {
        const isReplaced = this.ids.get(prefix) !== undefined;
        this.ids.set(prefix, id);
        if (isReplaced) await this.remove(prefix);
        await store.put(prefix, { id });
      });
      await Promise.all(replacements);
    });
  }

  /** An earlier version that updates a partition drops its ID, which does not make it another one. */
  private changed(): readonly (readonly [prefix: StoredName, id: string])[] {
    return [...this.ids].flatMap(([prefix, known]) => {
      const id = tenantIdOf(this.collaborators.view.tables, tenantOf(prefix));
      return id !== undefined && id !== known && (id !== '' || known === undefined) ? [[prefix, id] as const] : [];
    });
  }

  private async remove(prefix: string): Promise<void> {
    const { local, registrar, logger } = this.collaborators;
    const isFormer = ({ id, fromFile }: { readonly id: string; readonly fromFile: boolean }): boolean =>
      !fromFile && id.startsWith(prefix);
    const services = local.services().filter(isFormer);
    for (const { id } of services) logger.info('removed a service of a deleted tenant', { service: id });
    await Promise.all([
      ...services.map(({ id }) => registrar.deregisterService(id)),
      ...local.checks().flatMap((check) => (isFormer(check) ? registrar.deregisterCheck(check.id) : [])),
    ]);
  }

  private prefixesInUse(): ReadonlySet<StoredName> {
    const { local } = this.collaborators;
    const registered = [...local.services(), ...local.checks()].filter(
      ({ id, fromFile }) => !fromFile && isQualified(id),
    );
    return new Set(registered.map(({ id }) => qualifyLike(id, '')));
  }

  private async forgetUnused(): Promise<void> {
    const used = this.prefixesInUse();
    const unused = [...this.ids.keys()].filter((prefix) => !used.has(prefix));
    for (const prefix of unused) this.ids.delete(prefix);
    await Promise.all(unused.map((prefix) => this.collaborators.store.remove(prefix)));
  }
}
