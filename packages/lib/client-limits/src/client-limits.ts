import { limitRules, LIMIT_KINDS, type LimitRule } from '@tribune/config-entry';
import { BoundedMap, Metrics, TokenBucket, type Clock, type Counter, type Logger } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import { quoteGo, type RequestCategory } from '@tribune/http-api';
import { QUOTA_RATE_EXCEEDED } from '@tribune/model';
import { tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';
import { identityOf, machineOf, verifiedToken, type TokenDirectory } from './identity';
import { LimitedClients } from './limited-clients';
import { NamespaceRates } from './namespace-rates';
import { Spending, type Spent } from './spending';

/** A request of a client. */
export interface LimitedRequest {
  readonly op: 'read' | 'write';
  readonly category: RequestCategory | undefined;
  /** The secret; '' for the anonymous token. */
  readonly token: string;
  /** A process without the tokens takes this from the one that has them. @default false */
  readonly hasKnownToken?: boolean;
  /** The agent that took the request. */
  readonly node: string;
  /** Of the client; '' for what agents do by themselves, which is not limited. */
  readonly address: string;
}

export interface ClientLimitsCollaborators {
  readonly clock: Pick<Clock, 'monotonicMs' | 'wallMs'>;
  readonly logger: Logger;
  readonly metrics?: Metrics;
}

export const LIMITED_METRIC = 'tribune_client_limited_total';

/** After a pause, this many seconds' worth of requests may come at once. */
export const BURST_S = 10;
/** The budget that was not used for the longest time is forgotten, and begins anew. */
const BUDGETS_MAX = 20_000;
/** The log names each client that is above a limit this often. */
const REPORT_MS = 60_000;

interface Budget {
  readonly bucket: TokenBucket;
  reportedMs: number;
}

/** Enforces the limits of requests that are configuration entries. Each server counts for itself, in all its processes together. */
export class ClientLimits {
  private rules: readonly LimitRule[] = [];
  private readonly budgets = new BoundedMap<string, Budget>({ sizeMax: BUDGETS_MAX });
  private readonly exceeded: Counter<'limit' | 'op' | 'mode'>;
  private readonly clients: LimitedClients;
  private readonly namespaces = new NamespaceRates();
  private spending: Spending | undefined;
  private unfollow = (): void => undefined;
  private tokens: TokenDirectory | undefined;

  constructor(private readonly collaborators: ClientLimitsCollaborators) {
    const { metrics = new Metrics() } = collaborators;
    const labels = ['limit', 'op', 'mode'] as const;
    this.exceeded = metrics.counter(LIMITED_METRIC, 'Requests above a limit of clients', labels);
    this.clients = new LimitedClients(metrics);
  }

  /** From now on, `report` gets the requests that this process accepts, for the other processes of the agent. */
  share(report: (spent: readonly Spent[]) => void): void {
    this.spending = new Spending(report);
  }

  /** Counts the requests that another process has accepted. */
  charge(spent: readonly Spent[]): void {
    for (const { budget, perSecond, count } of spent) this.budgetOf(budget, perSecond).bucket.charge(count);
  }

  /** From now on, the entries of this view hold. */
  follow(view: View, tokens?: TokenDirectory): void {
    this.unfollow();
    this.tokens = tokens;
    this.unfollow = view.follow(
      (_revision, deltas) => {
        let haveRulesChanged = false;
        for (const delta of deltas) {
          if (delta.table !== 'entries') continue;
          haveRulesChanged ||= LIMIT_KINDS.includes(delta.row.kind);
          this.namespaces.take(delta, view.tables);
        }
        if (haveRulesChanged) this.read(view);
      },
      ['entries'],
    );
    this.read(view);
    this.namespaces.read(view.tables);
  }

  /** Nothing has to be asked while there are no limits. */
  get isOn(): boolean {
    return this.rules.length > 0;
  }

  /** Whether a request must be refused. It counts for all limits. */
  refuses(request: LimitedRequest): boolean {
    if (request.address === '') return false;
    return this.rules.filter((rule) => this.isAbove(rule, request)).some(({ isEnforced }) => isEnforced);
  }

  /** Whether the quota of any namespace limits its request rate. */
  get hasNamespaceRates(): boolean {
    return !this.namespaces.isEmpty;
  }

  /** The same for one namespace, which can be given by any stored name in it. */
  hasRateFor(namespace: Tenant | StoredName): boolean {
    if (this.namespaces.isEmpty) return false;
    return this.namespaces.rateOf(typeof namespace === 'string' ? tenantOf(namespace) : namespace) !== undefined;
  }

  /** Counts a request for the quota of a namespace, and says why it must be refused. Reads and writes have separate budgets. */
  refusalIn(tenant: Tenant, op: LimitedRequest['op']): string | undefined {
    const rate = this.namespaces.rateOf(tenant);
    if (rate === undefined || this.spend(`namespace ${tenant.partition}/${tenant.namespace} ${op} ${rate}`, rate))
      return undefined;
    this.exceeded.inc({ limit: 'namespace-quota', op, mode: 'enforcing' });
    return `${QUOTA_RATE_EXCEEDED} ${quoteGo(tenant.namespace)}: its quota allows ${rate} ${op}s per second`;
  }

  stop(): void {
    this.unfollow();
  }

  private read(view: View): void {
    this.rules = limitRules(view.tables);
    this.budgets.clear();
  }

  private isAbove(rule: LimitRule, request: LimitedRequest): boolean {
    const rate = rule.rateOf(request);
    if (rate === undefined) return false;
    const who = rule.source === 'all' ? '' : rule.source === 'token' ? this.identityOf(request) : machineOf(request);
    // The rate is part of the key, because another process can still have the previous version of the entry.
    const key = `${rule.id} ${request.op} ${rate} ${who}`;
    if (this.spend(key, rate)) return false;
    this.exceeded.inc({ limit: rule.name, op: request.op, mode: rule.isEnforced ? 'enforcing' : 'permissive' });
    this.report(rule, request, this.budgetOf(key, rate));
    return true;
  }

  private identityOf(request: LimitedRequest): string {
    const { token, hasKnownToken } = request;
    return identityOf(hasKnownToken ? token : verifiedToken(token, this.tokens), request);
  }

  /** Returns false if the budget is used up. */
  private spend(key: string, perSecond: number): boolean {
    const isAllowed = this.budgetOf(key, perSecond).bucket.take();
    if (isAllowed) this.spending?.add(key, perSecond);
    return isAllowed;
  }

  private budgetOf(key: string, perSecond: number): Budget {
    const known = this.budgets.use(key);
    if (known) return known;
    const burst = perSecond === 0 ? 0 : Math.max(1, perSecond * BURST_S);
    const budget = { bucket: new TokenBucket({ perSecond, burst }, this.collaborators.clock), reportedMs: -Infinity };
    this.budgets.set(key, budget);
    return budget;
  }

  private report(
    { name, category, isEnforced, source }: LimitRule,
    { op, token, node, address }: LimitedRequest,
    of: Budget,
  ): void {
    const { clock, logger } = this.collaborators;
    if (clock.monotonicMs() - of.reportedMs < REPORT_MS) return;
    of.reportedMs = clock.monotonicMs();
    const what = { limit: name, op, category, node, address, refused: isEnforced };
    void Promise.resolve(this.tokens?.accessorOf(token)).then((accessor) => {
      logger.warn('a client sends more requests than its limit allows', { ...what, accessor });
      const client =
        source === 'token' && token !== '' && accessor ? `token ${accessor}` : machineOf({ node, address });
      this.clients.add({ limit: name, op, client }, clock.wallMs());
    });
  }
}
