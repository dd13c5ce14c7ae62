import { Controller, Inject } from '@nestjs/common';
import { toWrite, type Grant } from '@tribune/acl';
import { FairRoom } from '@tribune/client-limits';
import type { ReadOptions } from '@tribune/pipeline';
import { serverError } from '@tribune/platform/http-error';
import { LeafCertificates, type Leaf } from '@tribune/replica';
import { localName, type StoredName } from '@tribune/tenancy';
import { readOptions } from '../../read-options';
import type { Call } from '../../call';
import { tooManyQueries } from '../../http-error';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { storedTail } from '../../local-tenant';
import { byAuthority } from './authority-error';

/** The certificates of the services on this agent. */
@Controller()
export class LeafController {
  private readonly room = new FairRoom();
  /** The number of blocking queries for each service. As in Consul, other reads count as cache hits meanwhile. */
  private readonly waiting = new Map<StoredName, number>();

  constructor(
    private readonly leaves: LeafCertificates,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  /** With `?index=`, waits for the next certificate. */
  @Serves('GET /v1/agent/connect/ca/leaf/{service}')
  async leaf(call: Call): Promise<Reply> {
    const options = readOptions(call, 0);
    if (call.tail === '') throw serverError('URI must be either service, agent, server, or kind');
    const service = storedTail(call, this.options);
    await call.caller.require(toWrite.service(service));
    const cache = options.index === 0 && this.waiting.has(service) ? ['HIT', 'Age', '0'] : ['MISS'];
    const leaf = await byAuthority(() =>
      options.index > 0 ? this.next(call, service, options) : this.leaves.current({ service }, call.caller.token),
    );
    return json(leafJson(leaf), ['X-Consul-Index', String(leaf.index), 'X-Cache', ...cache]);
  }

  private next(call: Call, service: StoredName, { index, waitMs }: ReadOptions): Promise<Leaf> {
    const { defaultQueryTimeMs, maxQueryTimeMs } = this.options;
    const { token } = call.caller;
    return call.wait({
      requires: toWrite.service(service),
      isFiltered: false,
      timeoutMs: Math.min(waitMs || defaultQueryTimeMs, maxQueryTimeMs),
      until: (signal, grant) =>
        this.counted(service, grant, () => this.leaves.next({ service }, { token, index, signal })),
    });
  }

  private async counted(service: StoredName, grant: Grant, next: () => Promise<Leaf>): Promise<Leaf> {
    if (!this.room.hasRoomFor(grant, this.options.limits.blockingQueriesMax)) throw tooManyQueries();
    const leave = this.room.enter(grant);
    this.countWaiting(service, 1);
    try {
      return await next();
    } finally {
      leave();
      this.countWaiting(service, -1);
    }
  }

  private countWaiting(service: StoredName, change: number): void {
    const count = (this.waiting.get(service) ?? 0) + change;
    if (count > 0) this.waiting.set(service, count);
    else this.waiting.delete(service);
  }
}

const leafJson = (leaf: Leaf): Record<string, unknown> => ({
  SerialNumber: leaf.serialNumber,
  CertPEM: leaf.certificate,
  PrivateKeyPEM: leaf.privateKey,
  Service: localName(leaf.service),
  ServiceURI: leaf.uri,
  ValidAfter: leaf.validAfter,
  ValidBefore: leaf.validBefore,
  CreateIndex: leaf.index,
  ModifyIndex: leaf.index,
});
