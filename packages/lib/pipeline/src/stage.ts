import type { AccessControl } from '@tribune/acl';
import type { ClientLimits, Fairness } from '@tribune/client-limits';
import type { Clock, Random } from '@tribune/platform';
import type { StateApi, Ways } from '@tribune/protocol';
import type { Fence, LeaderWatch, Permits, StoredAnswers, TenancySwitch } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { Tenancy } from '@tribune/tenancy';
import type { GrantedWaits } from './granted-waits';
import type { Guards } from './guards';
import type { Outcome } from './outcome';
import type { SharedStatus } from './shared-status';

/** The settings of one listener, and what its agent works with. */
export interface PipelineSettings {
  readonly datacenter: string;
  /** @default `datacenter` */
  readonly primaryDatacenter?: string | undefined;
  /** How long a read waits for a leader. */
  readonly leaderHoldMs: number;
  /** Prefixes of the HTTP paths that are refused. @default none */
  readonly blockEndpoints?: readonly string[];
  /** The networks from which writes are accepted. @default all */
  readonly allowWriteFrom?: readonly string[];
  readonly state: StateApi;
  readonly view: View;
  readonly access: AccessControl;
  readonly clock: Clock;
  readonly random: Random;
  /** @default as the view says */
  readonly tenancy?: KnownTenancy | undefined;
  /** Only servers count reads. */
  readonly limits?: ClientLimits | undefined;
  /** @default requests never wait for a share */
  readonly fairness?: Fairness | undefined;
  /** Only a client agent has them. */
  readonly permits?: Permits | undefined;
  /** Only a client agent has them. */
  readonly stored?: StoredAnswers | undefined;
  /** Fetches an unknown token from the primary datacenter, and never rejects. @default tokens are not looked for */
  readonly findToken?: ((secret: string) => Promise<void> | undefined) | undefined;
  /** Whether this agent can forward to that datacenter. @default to none */
  readonly reaches?: (datacenter: string) => boolean;
  /** Servers answer whatever this agent has no permit for. @default false */
  readonly asksServers?: boolean;
  /** Only a client agent counts them. */
  readonly ways?: Ways | undefined;
}

type KnownTenancy = Tenancy & Partial<Pick<TenancySwitch, 'isKnown' | 'isUndecided' | 'confirm'>>;

export interface Parts extends PipelineSettings {
  readonly tenancy: KnownTenancy;
  readonly fence: Fence;
  readonly status: SharedStatus;
  readonly leader: LeaderWatch;
  readonly waits: GrantedWaits;
  readonly guards: Guards;
}

export type Step<Input> = (input: Input) => Outcome<unknown>;

/**
 * A stage passes its input to `next`, returns an outcome of its own, or throws a refusal. One that has nothing to do on this
 * listener returns `next` itself, and so costs nothing.
 */
export type Stage<Input, Output = Input> = (parts: Parts, next: Step<Output>) => Step<Input>;

/** An ordered list of stages, in which each takes what the one before it produces. */
export class Stages<Input, Output> {
  private constructor(private readonly all: Stage<Input, Output>) {}

  static of<Input>(): Stages<Input, Input> {
    return new Stages((_parts, next) => next);
  }

  add<Next>(stage: Stage<Output, Next>): Stages<Input, Next> {
    return new Stages((parts, next) => this.all(parts, stage(parts, next)));
  }

  end(last: (parts: Parts) => Step<Output>): (parts: Parts) => Step<Input> {
    return (parts) => this.all(parts, last(parts));
  }
}
