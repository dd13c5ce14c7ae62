import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { FROM_PRIMARY, ruleId, SinglePass, type ReplicationRule, type ReplicationStatus } from '@tribune/federation';
import { keyRuleRequest } from '@tribune/http-api';
import { badRequest, serverError } from '@tribune/platform/http-error';
import { REPLICATION_STATUS } from '@tribune/model';
import { Fence } from '@tribune/replica';
import { isDefaultTenant, isQualified } from '@tribune/tenancy';
import type { Call } from '../../call';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { Sources } from './sources';

/** Each key is compared with all of them. */
const EXCLUDED_MAX = 100;

const TOPICS = [{ kind: 'entries', of: REPLICATION_STATUS }] as const;

/** Not in Consul. */
@Controller()
export class KeyReplicationController {
  constructor(
    private readonly pass: SinglePass,
    private readonly fence: Fence,
    private readonly sources: Sources,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  /** How far this datacenter is behind each source. */
  @Serves('GET /v1/internal/replication')
  async status(call: Call): Promise<Reply> {
    await call.caller.require(toRead.operator());
    const { value: rows } = await this.fence.read(TOPICS, true, ({ entries }) => entries.ofKind(REPLICATION_STATUS));
    // A former configuration may have had others.
    const { datacenter, primaryDatacenter = datacenter, keyRules = [] } = this.options;
    const names = new Set([
      ...(primaryDatacenter === datacenter ? [] : [FROM_PRIMARY]),
      ...keyRules.map((rule) => `kv/${ruleId(rule)}`),
    ]);
    const present = rows.filter(({ name }) => names.has(name));
    return json(
      present.map(({ name, value }) => {
        const status = JSON.parse(value) as ReplicationStatus;
        const source = name === FROM_PRIMARY ? this.sources.primary : this.sources.named(status.source.split('/')[0]!);
        return {
          Type: name.split('/')[0],
          Source: status.source,
          LastSuccess: status.lastSuccess ?? null,
          LastError: status.lastError ?? null,
          LastErrorMessage: source.pause ?? status.lastErrorMessage ?? '',
          Paused: source.isPaused,
        };
      }),
    );
  }

  /** Copies keys once: what `kv_replication` does all the time. */
  @Serves('PUT /v1/internal/replication/kv')
  async copy(call: Call): Promise<Reply> {
    const given = decodeBytes(call, await call.body(), keyRuleRequest, true, 'Request decoding failed: ');
    if (!this.options.server) throw serverError('only servers replicate keys: this is a client agent');
    const isElsewhere =
      call.hasTenants && (!isDefaultTenant(call.tenant) || [given.Prefix, given.Destination].some(isQualified));
    if (isElsewhere) throw badRequest('Only keys of the default namespace and partition can be replicated');
    const { count, changes } = await this.pass.run(this.ruleOf(given), call.caller, call.signal);
    return json({
      Count: count,
      Changes: changes.map(({ datacenter, key, action }) => ({ Datacenter: datacenter, Key: key, Action: action })),
    });
  }

  private ruleOf(given: typeof keyRuleRequest.zero): ReplicationRule {
    const { Source: source, Prefix: prefix, Conflict } = given;
    if (source === '' || source === this.options.datacenter)
      throw badRequest('Source must be the name of another datacenter');
    if (!['newest', 'source', 'destination'].includes(Conflict))
      throw badRequest('Conflict must be newest, source or destination');
    const exclude = given.Exclude ?? [];
    if (exclude.length > EXCLUDED_MAX) throw badRequest(`Exclude must have at most ${EXCLUDED_MAX} prefixes`);
    return {
      source,
      prefix,
      destination: given.Destination || prefix,
      exclude,
      bothWays: given.BothWays,
      conflict: Conflict as ReplicationRule['conflict'],
      dryRun: given.DryRun,
      token: '',
    };
  }
}
