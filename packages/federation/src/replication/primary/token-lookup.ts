import type { Agent } from 'node:http';
import {
  AccessError,
  hasBlocks,
  ownedBy,
  ownerOf,
  policyEntry,
  roleEntry,
  secretName,
  tokenEntry,
  unknownToken,
  type Link,
  type Owned,
  type Role,
  type Token,
} from '@tribune/acl';
import { askJson } from '@tribune/pipeline/forwarding';
import { formatTime, parseTime } from '@tribune/http-api';
import { BoundedMap, messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { Datacenters } from '../../datacenters/datacenters';
import { PrimaryDatacenter } from '../../datacenters/primary-datacenter';
import { ServerWrites } from '../server-writes';

/** Questions at the same time. Further unknown tokens are refused at once: anybody can send some. */
const QUESTIONS_MAX = 32;
/** A token that the primary does not know either, or while it cannot be reached, is not asked for again before this time. */
const UNKNOWN_MS = 10_000;
const UNREACHABLE_MS = 1_000;
/** After its start, a server needs some time to find the other datacenters. Milliseconds. */
const START_MS = 10_000;
const UNKNOWN_MAX = 4_096;
/** Without a replication token, nobody would tell that a token was changed or deleted: it is asked for again. Milliseconds. */
const UNWATCHED_MS = 5 * 60_000;

/**
 * Gets a global token from the primary datacenter when somebody uses it here for the first time: before its copy has arrived, or when
 * `acl.enable_token_replication` is off. It is kept like the others, so it works without the primary.
 */
export class TokenLookup {
  private readonly asking = new Map<string, Promise<void>>();
  private readonly unknown = new BoundedMap<string, number>({ sizeMax: UNKNOWN_MAX });

  private readonly startedMs: number;
  private readonly logger: Logger;

  constructor(
    private readonly primary: PrimaryDatacenter,
    private readonly datacenters: Datacenters,
    private readonly writes: ServerWrites,
    /** `acl.tokens.replication` */
    private readonly replicationToken: () => string,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.startedMs = clock.monotonicMs();
    this.logger = logger.child('replication');
  }

  /** Resolves when the token is here, or is not known in the primary datacenter. Never rejects. */
  find(secret: string): Promise<void> | undefined {
    if (this.primary.isHere) return undefined;
    const name = secretName(secret);
    const nowMs = this.clock.monotonicMs();
    const running = this.asking.get(name);
    if (running || this.asking.size >= QUESTIONS_MAX || (this.unknown.get(name) ?? -Infinity) > nowMs) return running;
    const asked = this.copy(secret)
      .catch((error: unknown) => {
        this.logger.debug('token not found in the primary datacenter', { reason: messageOf(error) });
        const pauseMs = error instanceof AccessError ? UNKNOWN_MS : UNREACHABLE_MS;
        this.unknown.set(name, this.clock.monotonicMs() + pauseMs);
      })
      .finally(() => this.asking.delete(name));
    this.asking.set(name, asked);
    return asked;
  }

  private async copy(secret: string): Promise<void> {
    const { writes } = this;
    const shown = await this.ask(secret);
    // Other partitions exist only in the primary datacenter.
    if (shown.Local || ownerOf(shown).partition !== DEFAULT_NAME) throw unknownToken();
    // Their copies may not have arrived either, and without them the token has no rights.
    const linked = [
      ...(shown.ExpandedPolicies ?? [])
        .filter(isStored)
        .map((policy) => policyEntry(storedPolicy(policy), policy.Hash)),
      ...(shown.ExpandedRoles ?? []).map((role) => roleEntry(stored(role), role.Hash)),
    ];
    await Promise.all(linked.map((entry) => writes.ask({ type: 'entry-set', ...entry, cas: 0 })));
    const token = { ...stored<Token>(shown), ExpirationTime: this.expiryOf(shown) };
    await writes.ask({ type: 'entry-set', ...tokenEntry(token, shown.Hash) });
  }

  private async ask(secret: string): Promise<ShownToken> {
    const path = `/v1/acl/token/self?expanded${this.writes.hasTenants ? '&tenants' : ''}` as const;
    const { status, body } = await askJson(await this.servers(), { method: 'GET', path, token: secret });
    if (status === 403) throw unknownToken();
    if (status !== 200) throw new Error(body);
    return JSON.parse(body) as ShownToken;
  }

  private async servers(): Promise<Agent> {
    const { datacenters, primary, clock } = this;
    for (;;) {
      const agent = datacenters.agentFor(primary.name);
      if (agent) return agent;
      if (clock.monotonicMs() - this.startedMs > START_MS) throw new Error('no server of it is known');
      await sleep(clock, 100);
    }
  }

  private expiryOf({ ExpirationTime }: Pick<Token, 'ExpirationTime'>): string | undefined {
    const { clock, replicationToken } = this;
    if (replicationToken() !== '') return ExpirationTime;
    const atMs = clock.wallMs() + UNWATCHED_MS;
    return ExpirationTime && parseTime(ExpirationTime)! < atMs ? ExpirationTime : formatTime(atMs);
  }
}

type Policy = Parameters<typeof policyEntry>[0] & { readonly BlocksIgnored?: boolean };
type Shown<T> = T & { readonly Hash: string; readonly CreateIndex: number };

interface ShownToken extends Token {
  readonly ExpandedPolicies: readonly Shown<Policy>[] | null;
  readonly ExpandedRoles: readonly Shown<Role>[] | null;
}

/** The others stand for identities and templates. */
const isStored = ({ CreateIndex }: Shown<Policy>): boolean => CreateIndex > 0;

const PRIVILEGES = ['Policies', 'Roles', 'ServiceIdentities', 'NodeIdentities', 'TemplatedPolicies'];
const STORED = new Set([
  ...['ID', 'Name', 'Description', 'Rules', 'Datacenters', ...PRIVILEGES],
  ...['AccessorID', 'SecretID', 'Local', 'AuthMethod', 'AuthMethodNamespace', 'ExpirationTime', 'CreateTime'],
]);

/** An object as it is stored: without indexes, and with links that have no names. */
function stored<T extends Owned>(shown: T): T {
  const ids = (links: readonly Link[]) => links.map(({ ID }) => ({ ID }));
  const members = Object.entries(shown).filter(([name, value]) => STORED.has(name) && value !== null);
  const own = Object.fromEntries(
    members.map(([name, value]) => [name, name === 'Policies' || name === 'Roles' ? ids(value ?? []) : value]),
  );
  return { ...own, ...ownedBy(ownerOf(shown)) } as T;
}

function storedPolicy(shown: Policy): Policy {
  const readsBlocks = shown.Namespace === DEFAULT_NAME && !shown.BlocksIgnored && hasBlocks(shown.Rules);
  return { ...stored(shown), ...(readsBlocks && { HasBlocks: true }) };
}
