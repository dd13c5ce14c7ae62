import type { AccessControl } from '@tribune/acl';
import { sleep } from '@tribune/platform';
import type { Fence } from '@tribune/replica';
import type { Caller } from '../caller';
import type { Operation } from '../operation';
import { Forward, Waiting, type Outcome, type Settled } from '../outcome';
import { isForAnother } from '../placement';
import type { Parts, Stage, Step } from '../stage';
import { mayBeNew, worksWithoutLeader } from './token';

/** A restarted server sends its state to its front ends within this time, with or without a leader. */
const FIRST_STATE_MS = 5_000;

/**
 * Decodes an operation by the switch for tenants. This agent can be behind, and the switch then arrives with a fence or a permit. A read
 * is repeated if that has happened. A write cannot be repeated, so it takes a fence first if it may belong to a tenant.
 */
export const tenancy: Stage<Operation> = (parts, next) => {
  const decoding = new Decoding(parts, next);
  return (operation) => {
    if (!operation.decodeWith) return next(operation);
    const confirmed = parts.tenancy.hasTenants ? undefined : decoding.confirmation(operation);
    return confirmed ? confirmed.then(() => decoding.run(operation)) : decoding.run(operation);
  };
};

/** A handler calls this for a body that names a tenant, which it would otherwise ignore. It fails without a leader. */
export async function confirmTenancy(operation: Operation, { fence }: Pick<Parts, 'fence'>): Promise<void> {
  if (!(await fence.hasTenantsAt(await fence.confirm()))) return;
  operation.decodeWith?.(true);
  await operation.caller.findTenant();
}

class Decoding {
  private readonly firstStateEndsMs: number;

  constructor(
    private readonly parts: Parts,
    private readonly next: Step<Operation>,
  ) {
    this.firstStateEndsMs = parts.clock.monotonicMs() + FIRST_STATE_MS;
  }

  /** Returns what an operation must wait for while the switch seems to be off. */
  confirmation(operation: Operation): Promise<unknown> | undefined {
    const { tenancy: known, view, access, fence, clock } = this.parts;
    if (operation.asksForTenants)
      return known.isUndecided
        ? confirmTenancy(operation, this.parts).then(() => known.confirm?.())
        : known.confirm?.();
    const isLoading = known.isKnown === false;
    if (operation.isRead) {
      const leftMs =
        isLoading && operation.reach.namesEdition && !view.isPartial ? this.firstStateEndsMs - clock.monotonicMs() : 0;
      return leftMs > 0 ? Promise.race([view.atLeast(1), sleep(clock, leftMs)]) : undefined;
    }
    const forToken = (): Promise<unknown> | undefined => {
      if (view.isPartial) return untilTokenIsResolved(operation, access);
      return isForAnother(operation, this.parts) ? undefined : untilTokenIsKnown(operation, fence);
    };
    return isLoading && access.isEnabled ? known.confirm?.().then(forToken) : forToken();
  }

  run(operation: Operation): Outcome<unknown> {
    operation.decodeWith!(this.positionFor(operation));
    const outcome = (operation.hasTenants ? undefined : operation.refusalWithoutTenants) ?? this.next(operation);
    if (!(outcome instanceof Promise)) return this.watched(operation, outcome);
    if (operation.isRead)
      return outcome.then(
        (settled) => (this.isOutdated(operation, settled) ? this.run(operation) : this.watched(operation, settled)),
        (error: unknown) => (this.isOutdated(operation) ? this.run(operation) : Promise.reject(error)),
      );
    const mayLag = !operation.hasTenants && this.parts.permits && this.parts.access.isEnabled;
    return mayLag ? outcome.catch((error: unknown) => this.afterRefusal(operation, error)) : outcome;
  }

  /** The requests that a replaced cluster's answers can serve are decoded as they were in that cluster. */
  private positionFor(operation: Operation): boolean {
    const { tenancy: known, stored } = this.parts;
    if (known.hasTenants || !stored?.hadTenants) return known.hasTenants;
    return operation.question !== undefined && stored.rule.isDurable(operation.question);
  }

  private isOutdated(operation: Operation, response?: unknown): boolean {
    if (operation.hasTenants === this.positionFor(operation) || operation.demand?.isOver) return false;
    return response === undefined || operation.isStream?.(response) !== true;
  }

  /** A blocking query whose switch has changed responds at once. */
  private watched(operation: Operation, outcome: Settled<unknown>): Settled<unknown> {
    if (!(outcome instanceof Waiting)) return outcome;
    return new Waiting((send, fail) =>
      outcome.subscribe((response) => {
        if (!this.isOutdated(operation)) return send(response);
        operation.hasWaited = true;
        Promise.try(() => this.run(operation)).then(
          (again) => send(again instanceof Forward ? again.atOnce() : again),
          fail,
        );
      }, fail),
    );
  }

  /** The leader may have denied the write only because this agent has not decoded it with the token's tenant. */
  private async afterRefusal(operation: Operation, error: unknown): Promise<unknown> {
    const { code } = error as { readonly code?: unknown };
    if (operation.atAgent !== 'proposal' || (code !== 'DENIED' && code !== 'PERMISSION_DENIED')) throw error;
    await this.parts.tenancy.confirm?.();
    if (!this.isOutdated(operation)) throw error;
    return this.run(operation);
  }
}

/**
 * A client agent catches up when it first resolves the token of a tenant. It need not wait for that if ACLs deny by default, because
 * that token's write to the default tenant is then refused.
 */
function untilTokenIsResolved(
  { caller, reach, atAgent }: Operation,
  access: AccessControl,
): Promise<unknown> | undefined {
  if (!access.isEnabled || access.defaultPolicy !== 'allow' || caller.token === '') return undefined;
  const isDecodedHere = atAgent === 'proposal' || (reach.answeredBy === 'agent' && reach.tenancy !== 'none');
  const found = isDecodedHere ? caller.findTenant() : undefined;
  return found instanceof Promise ? found : undefined;
}

/** A server that lacks the token can also lack the switch. */
function untilTokenIsKnown(operation: Operation, fence: Fence): Promise<unknown> | undefined {
  const { caller, reach } = operation;
  const fenced = (): Promise<void> | undefined => (mayBeNew(operation) ? fence.pass() : undefined);
  const caughtUp = reach.tenancy === 'none' && worksWithoutLeader(reach) ? undefined : caller.untilCaughtUp();
  return caughtUp ? untilSwitchIsKnown(fence, caller, caughtUp).then(fenced) : fenced();
}

/**
 * Waits until a server has caught up, or a leader has said that tenancy is disabled. The wait for the token sets the time limit only
 * while there is no leader, because loading a large state can take longer.
 */
async function untilSwitchIsKnown(fence: Fence, caller: Caller, caughtUp: Promise<void>): Promise<void> {
  const confirmed = await Promise.race([caughtUp, fence.confirm().catch(() => caughtUp)]);
  if (!confirmed) return;
  await fence.hasTenantsAt(confirmed);
  caller.renew();
}
