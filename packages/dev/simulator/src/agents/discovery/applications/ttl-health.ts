import { BOUNDS, Fact, isCertain, STATUSES, type Status } from '../model';
import type { Application } from './application';
import { statusOf, type Condition, type Health } from './health';

const TTL_MS = 5_000;
const HEARTBEAT_MS = 2_000;
const VERBS = { passing: 'pass', warning: 'warn', critical: 'fail' } as const;

/** Sends heartbeats. Like RabbitMQ and Spring, a working application registers again when one gets 404. */
export class TtlHealth implements Health {
  readonly status: Fact<Status>;
  private condition: Condition = 'works';

  constructor(private readonly application: Application) {
    const { world, node } = application;
    this.status = new Fact<Status>(world.disturbances, 'critical', node.agent);
    application.onCrash(() => this.status.add({ values: STATUSES, fromMs: world.nowMs }));
    application.every(HEARTBEAT_MS, () => application.inTurn(() => this.beat()));
  }

  async register(_address: string, send: (definition: object) => Promise<void>): Promise<void> {
    // The check may keep its status for a further TTL, or begin again.
    const { world } = this.application;
    this.status.add({ values: [...this.status.during(world.since()), 'critical'], fromMs: world.nowMs });
    await send({ TTL: `${TTL_MS}ms` });
  }

  /** The status stays, and the TTL begins again. */
  async repeat(send: () => Promise<unknown>): Promise<void> {
    const { status } = this;
    const { world } = this.application;
    const sentMs = world.nowMs;
    await send();
    const values = [...status.during(world.since(sentMs))];
    status.confirm(status.add({ values, fromMs: sentMs, withinMs: BOUNDS.sync }), world.nowMs);
    status.add({ values: ['critical'], fromMs: sentMs + TTL_MS, doneMs: world.nowMs + TTL_MS, withinMs: BOUNDS.sync });
  }

  become(condition: Condition): void {
    this.condition = condition;
  }

  close(): void {
    this.condition = 'dead';
  }

  private async beat(): Promise<void> {
    const { application, condition, status } = this;
    const { world, id, agent } = application;
    if (!application.isRunning || condition === 'hangs' || condition === 'dead') return;
    const sentMs = world.nowMs;
    const report = status.add({ values: [statusOf(condition)], fromMs: sentMs, withinMs: BOUNDS.sync });
    const response = await world.send({ line: `PUT /agent/check/${VERBS[statusOf(condition)]}/service:${id}`, agent });
    world.timeline.log('world', `${id} reports that it ${condition}: ${response.status}`);
    this.checkResponse(response.status, sentMs);
    if (response.status === 404 && condition === 'works') return application.announce();
    if (response.status !== 200) return;
    status.confirm(report, world.nowMs);
    status.add({ values: ['critical'], fromMs: sentMs + TTL_MS, doneMs: world.nowMs + TTL_MS, withinMs: BOUNDS.sync });
  }

  private checkResponse(code: number, sentMs: number): void {
    const { world, id, model, node } = this.application;
    const span = world.since(sentMs - BOUNDS.copy);
    if (!world.disturbances.isCalm(span, node.agent)) return;
    const expected = isCertain(model.isRemoved, true, span)
      ? 404
      : model.verdict('registered', span) === 'must'
        ? 200
        : code;
    if (code !== expected) world.report([`trueAnswers: a heartbeat of ${id} gets ${code} instead of ${expected}`]);
  }
}
