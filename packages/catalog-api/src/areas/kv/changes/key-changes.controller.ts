import { Controller, Inject } from '@nestjs/common';
import { canReadEntry } from '@tribune/acl';
import { indexFrom, quoteGo } from '@tribune/http-api';
import { KEY_PROPOSAL, KEY_RULES, STAGED_KEY } from '@tribune/model';
import { badRequest } from '@tribune/platform/http-error';
import { firstProblem, latestEntryIndex } from '@tribune/state-store';
import { FILTERED, needs } from '../../../http/answers/read-access';
import { checkDatacenter, Reads } from '../../../http/answers/reads';
import type { Call } from '../../../http/call';
import { parseUint64 } from '../../../http/exact-number';
import type { CatalogApiOptions } from '../../../http/options';
import { json, type Answering, type Reply } from '../../../http/reply';
import { Serves } from '../../../http/route';
import { OPTIONS } from '../../../http/tokens';
import { parseSpan } from '../../journal/moment';
import { kvKey } from '../kv-key';
import { KeyChanges, type Proposed } from './key-changes';
import { CHANGE_KINDS, changeIn, changeJson, rulesFor } from './key-state';

const TOPICS = CHANGE_KINDS.map((of) => ({ kind: 'entries', of }) as const);
const KINDS = [KEY_PROPOSAL, STAGED_KEY];
const HOUR_MS = 3_600_000;
const FOR_MAX_MS = 30 * 24 * HOUR_MS;
const FIRST_MAX = 16;

/** Changes of keys that do not hold for everybody yet. */
@Controller()
export class KeyChangesController {
  constructor(
    private readonly reads: Reads,
    private readonly changes: KeyChanges,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/key-changes')
  list(call: Call): Answering | Promise<Answering> {
    const prefix = call.query.get('prefix');
    return this.reads.serve(call, {
      topics: [...TOPICS, { kind: 'kvPrefix', prefix }],
      access: FILTERED,
      family: 'session',
      evaluate: (tables, { authorizer }) => {
        const rows = KINDS.flatMap((kind) => tables.entries.ofKind(kind)).filter(({ name }) => name.startsWith(prefix));
        const visible = rows.filter((row) => canReadEntry(authorizer, row));
        const value = visible.flatMap((row) => changeIn(tables, row) ?? []);
        const newest = Math.max(0, ...visible.map(({ name }) => tables.kv.get(name)?.modifyIndex ?? 0));
        return {
          index: Math.max(latestEntryIndex(tables, KINDS), newest),
          watch: [...KINDS.map((kind) => `entries/${kind}`), ...visible.map(({ name }) => `kv/${name}`)],
          isFiltered: () => visible.length < rows.length,
          content: { kind: 'json', value: value.map((one) => changeJson(tables, authorizer, one)) },
        };
      },
    });
  }

  @Serves('GET /v1/key-rules/{key}')
  rules(call: Call): Answering | Promise<Answering> {
    const key = this.keyOf(call);
    return this.reads.serve(call, {
      topics: TOPICS,
      access: needs('key', 'read', key),
      family: 'session',
      evaluate: (tables) => {
        const rules = rulesFor(tables, key);
        const listed = rules.map(({ Name, Keys, Schema }) => ({ Name, Keys, Schema }));
        const value = { NeedsApproval: rules.some(({ NeedsApproval }) => NeedsApproval), Rules: listed };
        return {
          index: latestEntryIndex(tables, [KEY_RULES]),
          watch: [`entries/${KEY_RULES}`],
          content: { kind: 'json', value },
        };
      },
    });
  }

  @Serves('PUT /v1/key-change/propose/{key}')
  async propose(call: Call): Promise<Reply> {
    const key = this.keyOf(call);
    const { kvMaxValueSize } = this.options.limits;
    const options = optionsOf(call);
    const body = await call.body(kvMaxValueSize);
    const value = call.query.has('delete') ? undefined : body;
    return json({ State: await this.changes.propose(key, { ...options, value }, call.caller) });
  }

  @Serves('PUT /v1/key-change/approve/{key}')
  async approve(call: Call): Promise<Reply> {
    return json({ State: await this.changes.approve(this.keyOf(call), call.query.get('id'), call.caller) });
  }

  @Serves('PUT /v1/key-change/release/{key}')
  async release(call: Call): Promise<Reply> {
    return json({ State: await this.changes.release(this.keyOf(call), call.query.get('id'), call.caller) });
  }

  @Serves('PUT /v1/key-change/withdraw/{key}')
  async withdraw(call: Call): Promise<Reply> {
    return json(await this.changes.withdraw(this.keyOf(call), call.caller));
  }

  private keyOf(call: Call): string {
    checkDatacenter(call.query.get('dc'), this.options.datacenter);
    return kvKey(call.requiredTail('Missing key name'), !this.options.disableKvKeyValidation);
  }
}

function optionsOf({ query }: Call): Omit<Proposed, 'value'> {
  const first = query.all('first');
  if (first.length > FIRST_MAX) throw badRequest(`At most ${FIRST_MAX} groups of clients can be first`);
  for (const choice of first) {
    const problem = firstProblem(choice);
    if (problem !== undefined) throw badRequest(`Invalid first ${quoteGo(choice)}: ${problem}`);
  }
  const span = query.get('for');
  const forMs = span === '' ? HOUR_MS : parseSpan(span);
  if (forMs === undefined || forMs <= 0 || forMs > FOR_MAX_MS)
    throw badRequest(`Invalid for ${quoteGo(span)}: it must be a duration up to 30d, such as 30m`);
  return {
    flags: query.has('flags') ? parseUint64(query.get('flags')) : 0n,
    cas: query.has('cas') ? indexFrom(parseUint64(query.get('cas'))) : undefined,
    first,
    forMs,
    service: query.get('service'),
  };
}
