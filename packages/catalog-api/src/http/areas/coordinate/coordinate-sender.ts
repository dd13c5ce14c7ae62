import { Inject, Injectable } from '@nestjs/common';
import { messageOf, sleep, type Clock, type Logger, type Random, type Startable } from '@tribune/platform';
import { segmentsOf } from '@tribune/model';
import { ownChange, type MembershipApi, type StateApi } from '@tribune/protocol';
import { encodeCommand, type CoordinateRow } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition, type StoredName } from '@tribune/tenancy';
import type { CatalogApiOptions } from '../../../wiring/options';
import { AGENT_TOKEN, CLOCK, LOGGER, MEMBERSHIP, OPTIONS, RANDOM, STATE } from '../../../wiring/tokens';

/** As in Consul: about this many updates per second in the whole cluster, and at most one per agent every 15 s. */
const UPDATES_PER_SECOND = 64;
const INTERVAL_MIN_MS = 15_000;

/**
 * Agents send at multiples of this time on their wall clocks, so that their updates share an `fsync` and the servers are idle in
 * between. In a large datacenter the multiples are closer, which keeps the bursts small.
 */
const beatAmong = (members: number): number => (members <= 128 ? 5_000 : 1_000);

/**
 * Periodically writes this node's network coordinate from gossip to the catalog, where `?near` and `/v1/coordinate/nodes`
 * read it.
 */
@Injectable()
export class CoordinateSender implements Startable {
  private stopping: AbortController | undefined;
  private sending = Promise.resolve();
  /** Why the last update was refused; '' if it was not. */
  private refusal = '';
  private readonly node: string;
  private readonly storedName: StoredName;
  private readonly logger: Logger;

  constructor(
    @Inject(OPTIONS) { nodeName, partition = DEFAULT_NAME }: Pick<CatalogApiOptions, 'nodeName' | 'partition'>,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(STATE) private readonly state: StateApi,
    /** The agent's own access token. */
    @Inject(AGENT_TOKEN) private readonly token: () => string,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(LOGGER) logger: Logger,
  ) {
    this.node = nodeName;
    this.storedName = inPartition(partition, nodeName);
    this.logger = logger.child('coordinate');
  }

  async start(): Promise<void> {
    if (this.stopping) return;
    this.stopping = new AbortController();
    this.sending = this.run(this.stopping.signal);
  }

  async stop(): Promise<void> {
    this.stopping?.abort();
    this.stopping = undefined;
    await this.sending;
  }

  private async run(signal: AbortSignal): Promise<void> {
    const { clock, random, logger } = this;
    let intervalMs = INTERVAL_MIN_MS;
    for (;;) {
      // The wait is random, so that agents that started together spread over the beats.
      await sleep(clock, intervalMs * (1 + (2 / 3) * random.next()), signal);
      if (signal.aborted) return;
      try {
        const members = (await this.membership.members('lan')).length;
        intervalMs = Math.max(INTERVAL_MIN_MS, (members / UPDATES_PER_SECOND) * 1000);
        await sleep(clock, beatAmong(members) - (clock.wallMs() % beatAmong(members)), signal);
        if (!signal.aborted) await this.send();
      } catch (error) {
        logger.debug('failed to send the coordinate update', { reason: messageOf(error) });
      }
    }
  }

  /** Sends one update, without retry: the next one replaces it. */
  private async send(): Promise<void> {
    const { state, token, logger } = this;
    const updates = await this.updates();
    if (updates.length > 0) {
      const command = encodeCommand({ type: 'coordinate-update', updates });
      const result = await state.propose(command, token(), ownChange(this.node));
      const reason = result.kind === 'refused' && result.denied ? result.reason : '';
      if (reason !== '' && reason !== this.refusal) logger.warn('Coordinate update blocked by ACLs', { reason });
      this.refusal = reason;
    }
  }

  /** A server has a coordinate in each network segment. */
  private async updates(): Promise<readonly CoordinateRow[]> {
    const { membership } = this;
    const segments = segmentsOf(await membership.localMember());
    const known = await Promise.all(segments.map((segment) => membership.coordinate('lan', this.node, segment)));
    return segments.flatMap((segment, at) => (known[at] ? [{ node: this.storedName, segment, ...known[at] }] : []));
  }
}
