import { Controller, Inject } from '@nestjs/common';
import { AccessError, BOOTSTRAP_SETTING, FINGERPRINTS_MAX, toWrite, verdictOn } from '@tribune/acl';
import { BOOTSTRAP_HEADER, PrimaryDatacenter, type Source } from '@tribune/federation';
import { fingerprintsRequest } from '@tribune/http-api';
import type { Caller } from '@tribune/pipeline';
import { isSameSecret, type Logger } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import { Fence } from '@tribune/replica';
import type { Call } from '../../call';
import { decodeBytes } from '../../decode-body';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { LOGGER, REPLICATION_TOKEN } from '../../../wiring/tokens';
import { AclReads } from '../acl/acl-reads';
import { ACL_TOPICS } from '../acl/topics';
import { Sources } from './sources';

const TOPICS = [{ kind: 'settings' }, ...ACL_TOPICS] as const;

/** These routes serve a secondary whose replication has stopped. Consul has neither. */
@Controller()
export class SourceController {
  constructor(
    private readonly sources: Sources,
    private readonly primary: PrimaryDatacenter,
    private readonly acl: AclReads,
    private readonly fence: Fence,
    @Inject(REPLICATION_TOKEN) private readonly replicationToken: () => string,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  /** It needs no token, because the secondary's may be the one that was deleted. The response has no content of any object. */
  @Serves('POST /v1/internal/acl/compare')
  async compare(call: Call): Promise<Reply> {
    this.acl.requireEnabled();
    const copies = decodeBytes(call, await call.body(), fingerprintsRequest, true, 'Request decoding failed: ') ?? [];
    if (copies.length > FINGERPRINTS_MAX)
      throw badRequest(`At most ${FINGERPRINTS_MAX} objects can be compared at once`);
    const { value } = await this.fence.read(TOPICS, false, (tables) => ({
      verdicts: copies.map((one) => verdictOn(tables, one)),
      bootstrap: tables.settings.get(BOOTSTRAP_SETTING)?.modifyIndex ?? 0,
    }));
    return json(value.verdicts, [BOOTSTRAP_HEADER, String(value.bootstrap)]);
  }

  @Serves('PUT /v1/operator/replication/resume/{datacenter}')
  async resume(call: Call): Promise<Reply> {
    const name = call.requiredTail('Missing datacenter name').toLowerCase();
    const source = name === this.primary.name ? this.sources.primary : this.sources.named(name);
    await this.fence.pass();
    await this.authorize(call.caller, source);
    const isResumed = await source.resume();
    if (isResumed)
      this.logger.warn('an operator has resumed replication', {
        source: source.datacenter,
        client: call.caller.origin.address,
      });
    return json(isResumed);
  }

  /**
   * Resuming replaces all tokens, as a restore does. A secondary may have none that is allowed to, so the new primary's replication
   * token is enough once an operator has configured it here.
   */
  private async authorize(caller: Caller, { datacenter, isPaused, remote }: Source): Promise<void> {
    try {
      await caller.require(toWrite.acl());
    } catch (error) {
      const { token } = caller;
      const isConfigured = token !== '' && isSameSecret(token, this.replicationToken());
      if (!(error instanceof AccessError && isPaused && datacenter === this.primary.name && isConfigured)) throw error;
      if ((await remote.ask({ method: 'GET', path: '/v1/acl/token/self', token })).status !== 200) throw error;
    }
  }
}
