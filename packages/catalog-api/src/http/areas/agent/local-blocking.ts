import { Inject, Injectable } from '@nestjs/common';
import { parseGoDuration } from '@tribune/http-api';
import type { Random } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import type { Call } from '../../call';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS, RANDOM } from '../../../wiring/tokens';
import { LocalServices } from './local-services';

/**
 * Hash-based blocking queries: with `?hash=`, the request blocks until the content hash changes or `wait` expires. Local
 * entries have no Raft index, so Consul blocks on their hash.
 */
@Injectable()
export class LocalBlocking {
  constructor(
    private readonly services: LocalServices,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(RANDOM) private readonly random: Random,
  ) {}

  async until<T extends { readonly hash: string }>(call: Call, read: () => Promise<T>): Promise<T> {
    const knownHash = call.query.get('hash');
    const waitMs = this.waitMs(call);
    if (knownHash === '') return read();
    return this.services.follow(() =>
      call.wait({ isFiltered: true, timeoutMs: waitMs, until: (signal) => this.untilOther(knownHash, read, signal) }),
    );
  }

  private async untilOther<T extends { readonly hash: string }>(
    knownHash: string,
    read: () => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> {
    let version = await this.services.changed(0, signal);
    let agentChange: Promise<number> | undefined;
    let entryChange: Promise<void> | undefined;
    for (;;) {
      // Before reading, so that no change is missed.
      entryChange ??= this.services.entriesChanged(signal);
      const content = await read();
      if (content.hash !== knownHash || signal.aborted) return content;
      agentChange ??= this.services.changed(version, signal);
      const changed = await Promise.race([agentChange, entryChange]);
      if (changed === undefined) {
        entryChange = undefined;
      } else {
        version = changed;
        agentChange = undefined;
      }
    }
  }

  /** As for index-based blocking queries: capped, plus up to 1/16 of jitter. */
  private waitMs({ query }: Call): number {
    const text = query.get('wait');
    const ns = text === '' ? 0 : parseGoDuration(text);
    if (ns === undefined) throw badRequest('Invalid wait time');
    const { defaultQueryTimeMs, maxQueryTimeMs } = this.options;
    const waitMs = Math.min(ns / 1e6 || defaultQueryTimeMs, maxQueryTimeMs);
    return waitMs * (1 + this.random.next() / 16);
  }
}
