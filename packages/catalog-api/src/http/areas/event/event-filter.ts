import { Inject, Injectable } from '@nestjs/common';
import { messageOf, type Logger } from '@tribune/platform';
import type { AgentApi, LocalService, UserEvent } from '@tribune/protocol';
import { searchTexts } from '../../../core/queries/filter/client-pattern';
import { catalogApiDefaults, type CatalogApiOptions } from '../../../wiring/options';
import { createQueryResources, type QueryResources } from '../../../core/queries/query-run';
import { AGENT, LOGGER, OPTIONS, QUERY_RESOURCES } from '../../../wiring/tokens';

/** Remote execution (`exec`), handled by the launcher. Not listed, as in Consul. */
const REMOTE_EXEC = '_rexec';

type LocalServices = readonly LocalService[];

/**
 * Selects the user events whose node, service and tag filters match this agent. Each event is evaluated once, against the
 * services registered when it is first seen, as in Consul.
 */
@Injectable()
export class EventFilter {
  private matchById = new Map<string, boolean>();
  private readonly logger: Logger;

  constructor(
    @Inject(OPTIONS) private readonly options: Pick<CatalogApiOptions, 'nodeName'>,
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(LOGGER) logger: Logger,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {
    this.logger = logger.child('event');
  }

  async matching(events: readonly UserEvent[]): Promise<readonly UserEvent[]> {
    const unseen = events.filter(({ id }) => !this.matchById.has(id));
    const services = unseen.some(({ serviceFilter }) => serviceFilter !== '') ? await this.agent.services() : [];
    for (const event of unseen) this.matchById.set(event.id, await this.matches(event, services));
    // Gossip keeps only the newest events; results for older ones can be dropped.
    const known = new Map(events.map(({ id }) => [id, this.matchById.get(id) ?? false]));
    if (this.matchById.size > known.size) this.matchById = known;
    return events.filter(({ id }) => known.get(id));
  }

  private async matches(event: UserEvent, services: LocalServices): Promise<boolean> {
    if (event.name === REMOTE_EXEC) return false;
    try {
      return await isEventFor(event, this.options.nodeName, services, this.resources);
    } catch (error) {
      this.logger.error('invalid filter in user event', { event: event.name, reason: messageOf(error) });
      return false;
    }
  }
}

/** Whether the event's filters match this agent. Throws if one is not a valid regular expression. */
export async function isEventFor(
  { nodeFilter, serviceFilter, tagFilter }: UserEvent,
  nodeName: string,
  services: LocalServices,
  resources = createQueryResources(catalogApiDefaults.limits),
): Promise<boolean> {
  const matches = async (pattern: string, texts: readonly string[]): Promise<boolean> =>
    pattern === '' || (await searchTexts(pattern, texts, resources)).length > 0;
  if (!(await matches(nodeFilter, [nodeName]))) return false;
  if (serviceFilter === '') return true;
  // Both filters must match the same service. Consul compares the service id.
  const ids = services.map(({ service }) => service.id);
  for (const place of await searchTexts(serviceFilter, ids, resources)) {
    if (await matches(tagFilter, services[place]!.service.tags ?? [])) return true;
  }
  return false;
}
