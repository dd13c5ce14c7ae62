import { Fence, LeaderHold, LeaderWatch } from '@tribune/replica';
import { tenancyOf } from '@tribune/state-store';
import { GrantedWaits } from './granted-waits';
import { Guards } from './guards';
import type { Operation } from './operation';
import type { Outcome } from './outcome';
import { SharedStatus } from './shared-status';
import { Stages, type PipelineSettings } from './stage';
import { blockedPaths, validity, writers } from './stages/access-rules';
import { consistency } from './stages/consistency';
import { deferredFence } from './stages/deferred-fence';
import { evaluation, responseCache } from './stages/evaluation';
import { fairness } from './stages/fairness';
import { handler } from './stages/handler';
import { permission } from './stages/permission';
import { lateRateLimits, rateLimits } from './stages/rate-limits';
import { lateSource, source } from './stages/source';
import { confirmTenancy, tenancy } from './stages/tenancy';
import { foreignToken, tokenTenant } from './stages/token';

/** Every request passes these stages in this order, until one of them responds. The package's README explains them. */
const STAGES = Stages.of<Operation>()
  // These refuse a request, or leave it to another agent.
  .add(blockedPaths)
  .add(validity)
  .add(writers)
  .add(fairness)
  .add(foreignToken)
  .add(tenancy)
  .add(source)
  .add(tokenTenant)
  .add(rateLimits)
  // A write goes from its handler to the leader's admission. A read continues with its query.
  .add(handler)
  .add(lateRateLimits)
  // These choose where the rows come from, and wait until they are current.
  .add(lateSource)
  .add(deferredFence)
  .add(consistency)
  // The token is checked after the fence, and before any cache.
  .add(permission)
  .add(responseCache)
  .end(evaluation);

export interface Pipeline {
  <Response>(operation: Operation<Response>): Outcome<Response>;
  readonly guards: Guards;
  readonly confirmTenancy: (operation: Operation) => Promise<void>;
}

/** Creates the pipeline of one listener. An operation that has nothing to wait for passes it without a promise. */
export function createPipeline(settings: PipelineSettings): Pipeline {
  const { state, view, access, clock, random } = settings;
  const hold = new LeaderHold(clock, random, settings);
  const fence = new Fence(state, view, hold);
  const waits = new GrantedWaits(view, access, clock);
  const guards = new Guards(waits, clock);
  const run = STAGES({
    ...settings,
    tenancy: settings.tenancy ?? tenancyOf(view),
    fence,
    status: new SharedStatus(state, view, clock),
    leader: new LeaderWatch(state, view, fence, clock, settings),
    waits,
    guards,
  });
  return Object.assign(run, {
    guards,
    confirmTenancy: (operation: Operation) => confirmTenancy(operation, { fence }),
  }) as Pipeline;
}
