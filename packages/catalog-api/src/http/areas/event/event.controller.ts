import { Controller, Inject } from '@nestjs/common';
import { AccessError, toRead, toWrite } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';
import { messageOf, type Random } from '@tribune/platform';
import { HttpError, serverError } from '@tribune/platform/http-error';
import type { MembershipApi, UserEvent } from '@tribune/protocol';
import { visible, type Visible } from '../agent/local-access';
import { blockingOptions } from '../../read-options';
import { waitLimitMs } from '../../answers/wait-limit';
import { searchTexts } from '../../../core/queries/filter/client-pattern';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import type { QueryResources } from '../../../core/queries/query-run';
import { MEMBERSHIP, OPTIONS, QUERY_RESOURCES, RANDOM } from '../../../wiring/tokens';
import { eventIndex, eventJson } from './event.json';
import { EventFilter } from './event-filter';
import { EventWatch } from './event-watch';

/** Gossip carries little more. */
const PAYLOAD_BYTES_MAX = 300;
const payloadTooLarge = (size: number): string =>
  `Event payload too large, received ${size} bytes, max size: ${PAYLOAD_BYTES_MAX} bytes. ` +
  'User events should be kept small for efficient gossip propagation.';

type EventFilters = Pick<UserEvent, 'nodeFilter' | 'serviceFilter' | 'tagFilter'>;

/** User events. They are distributed by gossip, and each agent has its own list. */
@Controller()
export class EventController {
  constructor(
    private readonly watch: EventWatch,
    private readonly filter: EventFilter,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  @Serves('PUT /v1/event/fire/{name}')
  async fire(call: Call): Promise<Reply> {
    const name = call.requiredTail('Missing name');
    const { query } = call;
    const filters = { nodeFilter: query.get('node'), serviceFilter: query.get('service'), tagFilter: query.get('tag') };
    await this.validateFilters(filters);
    const payload = await call.body(PAYLOAD_BYTES_MAX, payloadTooLarge);
    await mayFire(call.caller, name);
    const fired = await this.membership.fireEvent({ name, payload, ...filters });
    // Consul names the network segment; the only one has an empty name.
    if (!fired.ok)
      throw serverError(`1 error occurred:\n\t* error broadcasting event to segment "": ${fired.reason}\n\n`);
    return json(eventJson(fired.event));
  }

  @Serves('GET /v1/event/list')
  async list(call: Call): Promise<Reply> {
    const { index, waitMs } = blockingOptions(call);
    const given = call.query.get('index') === '' ? 0n : BigInt(call.query.get('index'));
    const name = call.query.get('name');
    // An event for other agents does not end the wait.
    const isNew = ({ rows }: Visible<UserEvent>): boolean => indexOf(rows) !== given;
    const until = (signal: AbortSignal): Promise<Visible<UserEvent>> =>
      this.watch.read(() => this.events(call.caller, name), isNew, signal);
    const { rows, headers } = await (index > 0
      ? call.wait({ isFiltered: true, timeoutMs: waitLimitMs(waitMs, this.options, this.random), until })
      : this.events(call.caller, name));
    return json(rows.map(eventJson), ['X-Consul-Index', String(indexOf(rows)), ...headers]);
  }

  private async events(caller: Caller, name: string): Promise<Visible<UserEvent>> {
    const events = await this.filter.matching(await this.membership.events());
    const named = name === '' ? events : events.filter((event) => event.name === name);
    return visible(caller, named, (event) => toRead.event(event.name));
  }

  private async validateFilters({ nodeFilter, serviceFilter, tagFilter }: EventFilters): Promise<void> {
    if (tagFilter !== '' && serviceFilter === '') throw serverError('Cannot provide tag filter without service filter');
    for (const [what, pattern] of [
      ['node', nodeFilter],
      ['service', serviceFilter],
      ['tag', tagFilter],
    ] as const) {
      try {
        await searchTexts(pattern, [], this.resources);
      } catch (error) {
        throw serverError(`Invalid ${what} filter: ${messageOf(error)}`);
      }
    }
  }
}

/** Consul says no more than this, and has another status for unknown tokens. */
async function mayFire(caller: Caller, name: string): Promise<void> {
  try {
    await caller.require(toWrite.event(name));
  } catch (error) {
    if (!(error instanceof AccessError)) throw error;
    throw error.code === 'UNKNOWN_TOKEN' ? serverError(error.message) : new HttpError(403, 'Permission denied');
  }
}

function indexOf(events: readonly UserEvent[]): bigint {
  const newest = events[events.length - 1];
  return newest ? eventIndex(newest.id) : 1n;
}
