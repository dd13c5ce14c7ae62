import { BOUNDS } from './bounds';
import type { Disturbances, Span } from './disturbances';
import { Fact, isCertain, type Knowledge } from './fact';

export const STATUSES = ['passing', 'warning', 'critical'] as const;
export type Status = (typeof STATUSES)[number];

/** What a query asks for: all instances, those that are not critical, or those that pass. */
export type Selection = 'registered' | 'usable' | 'passing';
export type Verdict = 'must' | 'may' | 'must not';

export const WEIGHTS = { Passing: 10, Warning: 3 } as const;

export interface NodeModel {
  readonly name: string;
  /** Its name if it runs an agent. */
  readonly agent: string | undefined;
  readonly state: Fact<'alive' | 'failed' | 'absent'>;
  readonly isDrained: Fact<boolean>;
}

/** All that decides whether an instance is returned. No two instances ever have the same address. */
export class InstanceModel {
  /** All that it has had, the oldest first. */
  readonly addresses: string[] = [];
  /** It has none while it is not registered. */
  readonly address: Fact<string | undefined>;
  /** By its lease, or by `DeregisterCriticalServiceAfter`. */
  readonly isExpired: Fact<boolean>;
  /** A clean-up job has removed it. */
  readonly isRemoved: Fact<boolean>;
  /** An operator has removed it, which no job can undo. */
  readonly isRetired: Fact<boolean>;
  /** A drain, maintenance or a second check keeps requests away from it. */
  readonly isWithheld: Fact<boolean>;
  readonly weight: Fact<number>;

  constructor(
    private readonly disturbances: Disturbances,
    readonly id: string,
    readonly service: string,
    readonly node: NodeModel,
    readonly status: Knowledge<Status>,
  ) {
    const fact = <T>(initial: T): Fact<T> => new Fact(disturbances, initial, node.agent);
    this.address = fact<string | undefined>(undefined);
    this.isExpired = fact(false);
    this.isRemoved = fact(false);
    this.isRetired = fact(false);
    this.isWithheld = fact(false);
    this.weight = fact<number>(WEIGHTS.Passing);
  }

  verdict(selection: Selection, span: Span): Verdict {
    const test = <T>(fact: Knowledge<T>, admits: (value: T) => boolean): boolean[] =>
      [...fact.during(span)].map(admits);
    const isAny = selection === 'registered';
    const conditions = [
      test(this.address, (address) => address !== undefined),
      ...[this.isExpired, this.isRemoved, this.isRetired].map((fact) => test(fact, (isSo) => !isSo)),
      ...[this.isWithheld, this.node.isDrained].map((fact) => test(fact, (isSo) => isAny || !isSo)),
      test(this.node.state, (state) => (isAny ? state !== 'absent' : state === 'alive')),
      test(this.status, (status) => isAny || status === 'passing' || (status === 'warning' && selection === 'usable')),
    ];
    if (conditions.some((outcomes) => !outcomes.includes(true))) return 'must not';
    return conditions.some((outcomes) => outcomes.includes(false)) ? 'may' : 'must';
  }

  /** The weights that its SRV record and its endpoint may have. */
  weights(span: Span): number[] {
    const statuses = this.status.during(span);
    return [...this.weight.during(span)].flatMap((weight) => [
      ...(statuses.has('passing') ? [weight] : []),
      ...(statuses.has('warning') ? [Math.min(weight, WEIGHTS.Warning)] : []),
    ]);
  }

  /** The status of an alias of this instance, which an agent has run since `startMs`. */
  aliasAt(agent: string | undefined, startMs: () => number): Knowledge<Status> {
    return {
      during: ({ fromMs, toMs }) => {
        const span = { fromMs: fromMs - BOUNDS.alias, toMs };
        const isCalm = [agent, this.node.agent].every((one) => this.disturbances.isCalm(span, one));
        if (!isCalm || this.verdict('registered', span) === 'may') return new Set(STATUSES);
        if (this.verdict('registered', span) === 'must not') return new Set(['critical']);
        const isPlain = span.fromMs > startMs() && isCertain(this.node.isDrained, false, span);
        return isPlain ? this.status.during(span) : new Set([...this.status.during(span), 'critical']);
      },
    };
  }

  describe(span: Span): string {
    const { address, status, isExpired, isRemoved, isRetired, isWithheld, node } = this;
    const facts = {
      address,
      status,
      isExpired,
      isRemoved,
      isRetired,
      isWithheld,
      node: node.state,
      isDrained: node.isDrained,
    };
    const texts = Object.entries(facts).map(
      ([name, fact]) => `${name} ${[...fact.during(span)].map(String).join('/')}`,
    );
    return `${this.id} on ${node.name} (${texts.filter((text) => !text.endsWith(' false')).join(', ')})`;
  }
}
