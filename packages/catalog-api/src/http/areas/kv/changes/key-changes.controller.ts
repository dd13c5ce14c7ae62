import { Controller, Inject } from '@nestjs/common';
import { canReadEntry, may, toRead, toWrite } from '@tribune/acl';
import { indexFrom, quoteGo } from '@tribune/http-api';
import { KEY_PROPOSAL, KEY_RULES, STAGED_KEY } from '@tribune/model';
import { nameIn } from '@tribune/federation';
import { badRequest } from '@tribune/platform/http-error';
import { Fence } from '@tribune/replica';
import { firstProblem, kvGet, latestEntryIndex } from '@tribune/state-store';
import { isUnder, localName, NO_NAME, withLocalNames, type StoredName } from '@tribune/tenancy';
import { FILTERED, needs } from '../../../answers/read-access';
import { Reads } from '../../../answers/reads';
import type { Call } from '../../../call';
import { parseUint64 } from '../../../exact-number';
import type { CatalogApiOptions } from '../../../../wiring/options';
import { json, type Answering, type Reply } from '../../../reply';
import { Serves } from '../../../route';
import { OPTIONS } from '../../../../wiring/tokens';
import { parseSpan } from '../../journal/moment';
import { kvKey } from '../kv-key';
import { canaryNodes, canaryWarnings } from './canary-reach';
import { KeyChanges, type Proposed } from './key-changes';
import { CHANGE_TOPICS, changeIn, changeJson, keyState, rulesFor } from './key-state';

const KINDS = [KEY_PROPOSAL, STAGED_KEY];
const CATALOG = { kind: 'catalog' } as const;
const HOUR_MS = 3_600_000;
const FOR_MAX_MS = 30 * 24 * HOUR_MS;
const FIRST_MAX = 16;

/** Changes of keys that do not hold for everybody yet. */
@Controller()
export class KeyChangesController {
  constructor(
    private readonly reads: Reads,
    private readonly fence: Fence,
    private readonly changes: KeyChanges,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/key-changes')
  list(call: Call): Answering | Promise<Answering> {
    const prefix = call.qualify(call.query.get('prefix'));
    return this.reads.serve(call, {
      topics: [...CHANGE_TOPICS, { kind: 'kvPrefix', prefix }],
      access: FILTERED,
      family: 'session',
      evaluate: (tables, { authorizer }) => {
        const rows = KINDS.flatMap((kind) => tables.entries.ofKind(kind)).filter(({ name }) => isUnder(prefix, name));
        const visible = rows.filter((row) => canReadEntry(authorizer, row));
        const changes = visible.flatMap((row) => changeIn(tables, row) ?? []);
        // A change that is over has a past value.
        const value = changes.filter(
          ({ row, state }) => state === 'waiting' || state === 'staged' || may(authorizer, toWrite.key(row.name)),
        );
        const newest = Math.max(0, ...visible.map(({ name }) => kvGet(tables, name).index));
        return {
          index: Math.max(latestEntryIndex(tables, KINDS), newest),
          watch: [...KINDS.map((kind) => `entries/${kind}`), ...visible.map(({ name }) => `kv/${name}`)],
          isFiltered: () => visible.length < rows.length || value.length < changes.length,
          content: { kind: 'json', value: value.map((one) => changeJson(tables, authorizer, one, call.hasTenants)) },
        };
      },
    });
  }

  @Serves('GET /v1/key-change/nodes/{key}')
  nodes(call: Call): Answering | Promise<Answering> {
    const key = this.keyOf(call);
    return this.reads.serve(call, {
      topics: [...CHANGE_TOPICS, CATALOG, { kind: 'kvPrefix', prefix: key }],
      access: { ...needs(toRead.key(key)), isFiltered: true },
      family: 'session',
      evaluate: (tables, { authorizer }) => {
        const { proposal, staged } = keyState(tables, key);
        const found = [staged, proposal].find((one) => one?.state === 'staged' || one?.state === 'waiting');
        const indexes = [latestEntryIndex(tables, KINDS), tables.indexes.get('nodes'), kvGet(tables, key).index];
        return {
          index: Math.max(...indexes),
          watch: [...KINDS.map((kind) => `entries/${kind}`), 'nodes', `kv/${key}`],
          content: { kind: 'json', value: canaryNodes(found?.change.First ?? [], tables, authorizer).map(localName) },
        };
      },
    });
  }

  @Serves('GET /v1/key-rules/{key}')
  rules(call: Call): Answering | Promise<Answering> {
    const key = this.keyOf(call);
    return this.reads.serve(call, {
      topics: CHANGE_TOPICS,
      access: needs(toRead.key(key)),
      family: 'session',
      evaluate: (tables) => {
        const rules = rulesFor(tables, key);
        const listed = rules.map(({ Name, Keys, Schema }) => ({ Name: localName(Name), Keys, Schema }));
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
    const { kvMaxValueSize } = call.keyLimits;
    const options = optionsOf(call);
    const body = await call.body(kvMaxValueSize);
    const value = call.query.has('delete') ? undefined : body;
    // This read comes first, so that its failure cannot hide that the proposal was stored.
    const reach = options.first.length > 0 ? await this.reachOf(key, options, call) : undefined;
    const State = await this.changes.propose(key, { ...options, value }, call.caller);
    return json(
      withWarnings({ State, Nodes: reach?.nodes }, [
        ...(reach?.warnings ?? []),
        ...(State === 'waiting' ? this.copyWarnings(key) : []),
      ]),
    );
  }

  @Serves('PUT /v1/key-change/approve/{key}')
  async approve(call: Call): Promise<Reply> {
    const key = this.keyOf(call);
    const State = await this.changes.approve(key, call.query.get('id'), call.caller);
    return json(withWarnings({ State }, this.copyWarnings(key)));
  }

  @Serves('PUT /v1/key-change/release/{key}')
  async release(call: Call): Promise<Reply> {
    return json({ State: await this.changes.release(this.keyOf(call), call.query.get('id'), call.caller) });
  }

  @Serves('PUT /v1/key-change/withdraw/{key}')
  async withdraw(call: Call): Promise<Reply> {
    return json(await this.changes.withdraw(this.keyOf(call), call.query.get('id'), call.caller));
  }

  private async reachOf(key: StoredName, options: Omit<Proposed, 'value'>, { caller, tenant }: Call) {
    await caller.require(toWrite.key(key));
    const { authorizer } = await caller.grant();
    const { value } = await this.fence.read(
      [CATALOG],
      false,
      (tables) => ({
        nodes: canaryNodes(options.first, tables, authorizer).length,
        warnings: canaryWarnings(options, tables, authorizer).map(withLocalNames),
      }),
      tenant,
    );
    return value;
  }

  /** An approval counts only in its own datacenter, so the source refuses to take the change from here. */
  private copyWarnings(key: string): readonly string[] {
    const rules = (this.options.keyRules ?? []).filter(
      (rule) => rule.bothWays && !rule.dryRun && nameIn(key, rule.destination, rule) !== undefined,
    );
    return rules.map(
      ({ source }) =>
        `This key is replicated with ${source}, where an approval from this datacenter does not count. ` +
        `If the key needs approval there, propose and approve the same change in ${source}`,
    );
  }

  private keyOf(call: Call): StoredName {
    return call.qualify(kvKey(call.requiredTail('Missing key name'), !call.keyLimits.allowsAnyKey));
  }
}

const withWarnings = (answer: object, Warnings: readonly string[]): object =>
  Warnings.length === 0 ? answer : { ...answer, Warnings };

function optionsOf(call: Call): Omit<Proposed, 'value'> {
  const { query } = call;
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
    service: query.get('service') ? call.qualify(query.get('service')) : NO_NAME,
  };
}
