import { Inject, Injectable } from '@nestjs/common';
import { proxyDefaults, serviceDefaults } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import type { AgentApi, LocalService, ServiceSelector } from '@tribune/protocol';
import { overrideOf, type View } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition, NO_NAME, type StoredName } from '@tribune/tenancy';
import { withProxySettings } from '../config-entry/central-config';
import type { CatalogApiOptions } from '../../../wiring/options';
import { AGENT, OPTIONS, VIEW } from '../../../wiring/tokens';

const KINDS = [proxyDefaults.kind, serviceDefaults.kind];
const TOPICS = KINDS.map((of) => ({ kind: 'entries', of }) as const);
const WATCHES = KINDS.map((kind) => `entries/${kind}`);

/** This agent's services. What proxies and gateways leave open is filled in from configuration entries. */
@Injectable()
export class LocalServices {
  constructor(
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(VIEW) private readonly view: View,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  async all(wanted: ServiceSelector = () => true): Promise<readonly LocalService[]> {
    const services = (await this.agent.services(wanted)).filter(({ service }) => wanted(service));
    if (!this.options.centralServiceConfig) return services;
    return this.withEntriesFor(services, async () => {
      const entries = new StoredEntries(this.view.tables);
      return services.map((one) => ({ ...one, service: withProxySettings(one.service, entries) }));
    });
  }

  /**
   * The services without those that were removed at a server. An orchestrator such as Nomad registers only what is missing in this
   * list, and its registration ends the removal.
   */
  async listed(): Promise<readonly LocalService[]> {
    const services = await this.all();
    const { nodeName, partition = DEFAULT_NAME } = this.options;
    const isRemoved = (id: StoredName): boolean =>
      overrideOf(this.view.tables, inPartition(partition, nodeName), id)?.removed === true;
    return isRemoved(NO_NAME) ? [] : services.filter(({ service }) => !isRemoved(service.id));
  }

  /** Keeps the entries current while `read` runs. Without a connection to a server it gets those that are here. */
  async follow<T>(read: () => Promise<T>): Promise<T> {
    return this.options.centralServiceConfig ? this.withEntriesFor(await this.agent.services(), read) : read();
  }

  private async withEntriesFor<T>(services: readonly LocalService[], read: () => Promise<T>): Promise<T> {
    const isNeeded = this.view.disconnectedMs === 0 && services.some(({ service }) => service.kind !== '');
    return isNeeded ? this.view.withTopics(TOPICS, read) : read();
  }

  /** Resolves when a service or check changed after `version`; gives the new version. */
  changed(version: number, signal: AbortSignal): Promise<number> {
    return this.agent.changed(version, signal);
  }

  /** Resolves when an entry changes after this call. */
  async entriesChanged(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    await new Promise<void>((resolve) => {
      const cancel = this.view.park(WATCHES, resolve);
      signal.addEventListener('abort', cancel, { once: true });
    });
  }
}
