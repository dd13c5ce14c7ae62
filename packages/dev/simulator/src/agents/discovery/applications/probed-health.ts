import { BOUNDS, ProbedCheck, STATUSES, type CheckRules, type Knowledge, type Status } from '../model';
import type { Application } from './application';
import { statusOf, type Condition, type Health } from './health';
import { HTTP } from './protocols';

export const INTERVAL_MS = 2_000;
export const TIMEOUT_MS = 1_000;
/** A probe reaches its target within this time. */
const LATENCY_MS = 200;

const PLAIN: CheckRules = {
  ...{ initial: 'critical', startPeriodMs: 0 },
  ...{ successBeforePassing: 1, failuresBeforeWarning: 1, failuresBeforeCritical: 1 },
};

/** A check's target, which tells the model how it has answered each probe, and checks that the probes come on time. */
export class ProbedHealth implements Health {
  readonly status: Knowledge<Status>;
  private readonly rules: CheckRules;
  private readonly check: ProbedCheck;
  private readonly server: { close(): unknown };
  private condition: Condition = 'works';
  private registeredMs = Infinity;
  private probedMs = 0;

  constructor(
    private readonly application: Application,
    rules: Partial<CheckRules> = {},
    private readonly protocol = HTTP,
  ) {
    const { world, port, node } = application;
    this.rules = { ...PLAIN, ...rules, isFormer: world.cluster.hasFormerChecks };
    this.check = new ProbedCheck(world.disturbances, this.rules, node.agent);
    this.status = this.check.status;
    this.server = protocol.serve(world.host, port, (prober) => this.answer(prober));
    application.onCrash(() => {
      this.check.mayBeginAgain(world.nowMs);
      this.check.status.add({ values: STATUSES, fromMs: world.nowMs });
    });
    application.every(INTERVAL_MS, () => this.expectProbe());
  }

  async register(address: string, send: (definition: object) => Promise<void>): Promise<void> {
    const { application, rules } = this;
    this.registeredMs = Infinity;
    this.check.registering(application.world.nowMs);
    await send({
      ...this.protocol.definition(address, application.port),
      ...{ Interval: `${INTERVAL_MS}ms`, Timeout: `${TIMEOUT_MS}ms` },
      ...(rules.initial !== 'critical' && { Status: rules.initial }),
      ...(rules.startPeriodMs > 0 && { StartPeriod: `${rules.startPeriodMs}ms` }),
      ...(rules.successBeforePassing > 1 && { SuccessBeforePassing: rules.successBeforePassing }),
      ...(rules.failuresBeforeCritical > 1 && { FailuresBeforeCritical: rules.failuresBeforeCritical }),
      ...(rules.failuresBeforeWarning < rules.failuresBeforeCritical && {
        FailuresBeforeWarning: rules.failuresBeforeWarning,
      }),
    });
    this.registeredMs = application.world.nowMs;
    this.check.registered(this.registeredMs);
  }

  become(condition: Condition): void {
    this.condition = condition === 'struggles' && this.protocol.lacksWarning ? 'works' : condition;
  }

  close(): void {
    this.server.close();
  }

  private answer(prober = 'its agent'): Condition {
    const { condition } = this;
    const { world, id } = this.application;
    world.timeline.log('world', `${prober} probes ${id}: ${condition}`);
    this.checkProbe();
    const doneMs = world.nowMs + (condition === 'hangs' ? TIMEOUT_MS : 0);
    this.check.see({ prober, result: statusOf(condition), fromMs: Math.max(world.nowMs, doneMs - LATENCY_MS), doneMs });
    // The probe may be the last one of the check that a registration has just replaced.
    if (world.nowMs < this.registeredMs + LATENCY_MS) this.check.mayBeginAgain(world.nowMs);
    return condition;
  }

  private checkProbe(): void {
    const { world, id, model, node } = this.application;
    const span = world.since(world.nowMs - BOUNDS.copy);
    const isEarly =
      this.probedMs > this.registeredMs + LATENCY_MS && world.nowMs < this.probedMs + INTERVAL_MS - LATENCY_MS;
    this.probedMs = world.nowMs;
    // A server that is cut off goes on with its share of the checks without an agent, while another takes that over.
    const probers = node.agent ? [node.agent] : world.cluster.servers.map(({ name }) => name);
    if (!probers.every((prober) => world.disturbances.isCalm(span, prober))) return;
    if (isEarly) world.report([`regularProbes: ${id} is probed twice in one interval`]);
    if (![...model.address.during(span)].some(Boolean))
      world.report([`regularProbes: the deregistered ${id} is probed`]);
  }

  private expectProbe(): void {
    const { world, id, model, node } = this.application;
    const span = world.since(world.nowMs - INTERVAL_MS - TIMEOUT_MS - BOUNDS.sync);
    const isDue = world.disturbances.isCalm(span, node.agent) && model.verdict('registered', span) === 'must';
    // A node without its health-runner has failed, and probes nothing.
    if (isDue && !node.state.during(span).has('failed') && Math.max(this.probedMs, this.registeredMs) < span.fromMs)
      world.report([`regularProbes: ${id} on ${node.name} is not probed`]);
  }
}
