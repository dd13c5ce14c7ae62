import { isDeepStrictEqual } from 'node:util';
import {
  CONSUL_SERVICE_NAME,
  EMPTY_CHECK_DEFINITION,
  EXTERNAL_CHECKS_TAG,
  externalDefinitionFrom,
  indexedCheck,
  isLeasedNode,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
  type Node,
} from '@tribune/model';
import { messageOf, type Timer } from '@tribune/platform';
import { metaTest, type Delta, type Meta, type ReadTables } from '@tribune/state-store';
import { NO_NAME, unscoped, type StoredName } from '@tribune/tenancy';
import { pingProbe, pingProblem } from '../checks/ping/ping-probe';
import type { AddressGuard } from '../checks/probe';
import { aliveServers, ownerOf } from '../leased/check-owner';
import { ServerChecks, type Assignment, type ServerChecksCollaborators } from '../leased/server-checks';
import { isRefusal } from './address-guard';

/** These names and the interval are those of `consul-esm`, whose registrations therefore work unchanged. */
const EXTERNAL_NODE: Meta = { 'external-node': 'true' };
const PING_META = 'external-probe';
const PING_CHECK_ID = unscoped('externalNodeHealth');
const PING_INTERVAL_NS = 10e9;

/** Changes are looked at together: a node is registered with its checks. */
const REVIEW_MS = 50;
const RETRY_MS = 5_000;

export interface ExternalChecksOptions {
  /** What the metadata of an external node has. If it is empty, the default applies. */
  readonly nodeMeta: Meta;
  readonly guard: AddressGuard;
  readonly outputIntervalMs: number;
  readonly discardsOutput: () => boolean;
}

/** Runs this server's share of the checks of nodes without an agent. */
export class ExternalChecks {
  private readonly checks: ServerChecks;
  private readonly hasMeta: ReturnType<typeof metaTest>;
  /** The keys of this server's checks by node, each with the reason why it is not run, or ''. */
  private readonly own = new Map<string, ReadonlyMap<StoredName, string>>();
  private readonly changedNodes = new Set<StoredName>();
  private servers: readonly string[] = [];
  private timer: Timer | undefined;
  private end: (() => void) | undefined;

  constructor(
    private readonly options: ExternalChecksOptions,
    private readonly collaborators: ServerChecksCollaborators,
  ) {
    this.hasMeta = metaTest(Object.keys(options.nodeMeta).length > 0 ? options.nodeMeta : EXTERNAL_NODE);
    this.checks = new ServerChecks(collaborators, { ...options, mayDeregister: (output) => !isRefusal(output) });
  }

  /** The number of checks that this server runs. */
  get size(): number {
    return this.checks.size;
  }

  start(): void {
    const ended = new Promise<void>((resolve) => (this.end = resolve));
    void this.follow(ended);
  }

  stop(): void {
    this.end?.();
    this.end = undefined;
    this.timer?.cancel();
    this.checks.stop();
  }

  private async follow(ended: Promise<void>): Promise<void> {
    const { view, clock, logger } = this.collaborators;
    try {
      await view.withTopics([{ kind: 'catalog' }], async () => {
        if (!this.end) return;
        const unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['nodes', 'services', 'checks']);
        this.review();
        await ended;
        unfollow();
      });
    } catch (thrown) {
      logger.warn('the checks of external nodes cannot be read', { error: messageOf(thrown) });
      if (this.end) this.timer = clock.setTimer(RETRY_MS, () => void this.follow(ended));
    }
  }

  private observe(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table === 'services' && delta.row.service === CONSUL_SERVICE_NAME) this.note(delta.row.node);
      else if (delta.table === 'nodes' || (delta.table === 'checks' && !isResult(delta))) this.note(delta.row.node);
    }
  }

  private note(node: StoredName): void {
    if (!this.end) return;
    this.changedNodes.add(node);
    this.timer ??= this.collaborators.clock.setTimer(REVIEW_MS, () => this.review());
  }

  private review(): void {
    const { view, logger } = this.collaborators;
    this.timer = undefined;
    const servers = checkingServers(view.tables);
    const isReassigned = servers.join() !== this.servers.join();
    this.servers = servers;
    if (isReassigned) for (const { node } of view.tables.nodes.rows()) this.changedNodes.add(node);
    for (const node of this.changedNodes) this.look(node);
    this.changedNodes.clear();
    if (isReassigned) logger.info('checking external nodes', { servers: servers.join(','), checks_here: this.size });
  }

  /** Starts, changes and stops the checks of a node, as the catalog says. */
  private look(name: StoredName): void {
    const nodeKey = name.toLowerCase();
    const before = this.own.get(nodeKey);
    const now = new Map<StoredName, string>();
    for (const [checkId, read] of this.checksOn(name)) {
      const key = unscoped(JSON.stringify([nodeKey, checkId.toLowerCase()]));
      const found = ownerOf(key, this.servers) === this.collaborators.node() ? read() : undefined;
      if (found === undefined) continue;
      const reason = typeof found === 'string' ? found : '';
      if (reason !== '' && reason !== before?.get(key))
        this.collaborators.logger.warn('a check of an external node is not run', {
          node: name,
          check: checkId,
          reason,
        });
      this.checks.assign(key, typeof found === 'string' ? undefined : found);
      now.set(key, reason);
    }
    for (const key of before?.keys() ?? []) if (!now.has(key)) this.checks.assign(key, undefined);
    if (now.size > 0) this.own.set(nodeKey, now);
    else this.own.delete(nodeKey);
  }

  /** Lists the checks of a node if it is external. Only the server that runs one needs to read its definition. */
  private *checksOn(name: StoredName): Generator<readonly [StoredName, () => Assignment | string | undefined]> {
    const { nodes, checks } = this.collaborators.view.tables;
    const node = nodes.get(name);
    if (!node || !this.hasMeta(node.meta) || isLeasedNode(name) || checks.get(name, SERF_HEALTH_CHECK_ID)) return;
    for (const row of checks.onNode(name))
      if (row.checkId !== PING_CHECK_ID) yield [row.checkId, () => assignmentOf(row)];
    if (node.meta?.[PING_META] === 'true') yield [PING_CHECK_ID, () => pingProblem() ?? this.pingOf(node)];
  }

  private pingOf({ node, address }: Node): Assignment {
    const subject = {
      node,
      checkId: PING_CHECK_ID,
      serviceId: NO_NAME,
      serviceName: NO_NAME,
      serviceTags: null,
    } as const;
    const texts = { name: 'External Node Status', status: 'critical', notes: '', output: '', type: '' };
    return {
      row: indexedCheck({ ...subject, ...texts, definition: {} }, { createIndex: 0, modifyIndex: 0 }),
      // The address is part of the definition, so that a new one restarts the check.
      definition: { ...EMPTY_CHECK_DEFINITION, name: address, intervalNs: PING_INTERVAL_NS },
      ping: () => pingProbe(address, this.options.guard),
    };
  }
}

function assignmentOf(row: HealthCheck): Assignment | string | undefined {
  const definition = externalDefinitionFrom(row.definition);
  return typeof definition === 'object' ? { row, definition } : definition;
}

/** Whether a change leaves alone what is run, and by whom. Most changes are results of checks. */
function isResult(delta: Extract<Delta, { table: 'checks' }>): boolean {
  const before = delta.op === 'put' ? delta.before : undefined;
  if (!before || delta.row.checkId === SERF_HEALTH_CHECK_ID) return false;
  return isDeepStrictEqual(before.definition, delta.row.definition);
}

/** The servers that are alive and have `external_checks` enabled. */
const checkingServers = (tables: ReadTables): readonly string[] =>
  aliveServers(tables, (server) => server.meta?.[EXTERNAL_CHECKS_TAG] === 'true');
