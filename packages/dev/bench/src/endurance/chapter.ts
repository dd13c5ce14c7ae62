import {
  createNamespace,
  inhabit,
  NAMESPACE,
  registerLocalService,
  TOKENS,
  World,
} from '@tribune/simulator/real-agents';
import type { Fleet } from './fleet';
import { HOST, INSTANCE_PREFIX } from './host';
import type { Report } from './report';

const CHAPTER_MS = 5 * 60_000;
const SETTLING_MS = 3_000;
/** All applications start at the same moment, and the first proxy makes its agent load the xDS server. */
const WARM_UP_MS = 6_000;
/** The model times what the applications see, so its bounds do not apply after this process has stalled for so long. */
const STALL_MS = 200;
const TICK_MS = 50;
/** The simulator demands that no probe is 200 ms late, which a real machine does not promise. */
const FINDINGS = /^(?!.*probed twice)/;

/**
 * A chapter runs the applications, readers and checker of the discovery model for some minutes, in a namespace that is deleted
 * afterwards. So neither the model nor the catalog grows, and a finding does not end the run.
 */
export class Chapter {
  private readonly startMs: number;
  private readonly ended: Promise<void>;

  private constructor(
    private readonly fleet: Fleet,
    private readonly report: Report,
    private readonly world: World,
  ) {
    this.startMs = world.nowMs;
    world.disturbances.all.push({ fromMs: this.startMs, toMs: this.startMs + WARM_UP_MS });
    this.ended = inhabit(world, () => this.noteStalls()).then((finding) => {
      if (finding !== undefined) report.addFinding(finding, true);
    });
  }

  static async open(fleet: Fleet, report: Report): Promise<Chapter> {
    await clear(fleet);
    await createNamespace(fleet, NAMESPACE, TOKENS.application);
    for (const agent of fleet.clientAgents) await registerLocalService(fleet, agent);
    await fleet.timeline.sleep(SETTLING_MS);
    const chapter = new Chapter(fleet, report, new World(fleet, HOST, FINDINGS));
    await fleet.timeline.sleep(WARM_UP_MS);
    return chapter;
  }

  /** A chapter lasts until the checker has seen the cluster for a minute after a disturbance. */
  get isOver(): boolean {
    const { nowMs, ended } = this.world;
    return ended.aborted || (nowMs > this.startMs + CHAPTER_MS && this.fleet.isCalmSince(nowMs - 60_000));
  }

  /** Holds back the applications' writes to the servers, and suspends the time bounds, until `over` resolves. */
  disturb(over: Promise<unknown>, recoveryMs: number): Promise<void> {
    const { world } = this;
    const begun = new Promise<void>((resolve) =>
      world.spawn(() =>
        world.freeze(async () => {
          const disturbance = { fromMs: world.nowMs, toMs: Infinity };
          world.disturbances.all.push(disturbance);
          resolve();
          await over;
          disturbance.toMs = world.nowMs + recoveryMs;
        }),
      ),
    );
    return Promise.race([begun, this.ended]);
  }

  async close(): Promise<void> {
    this.world.end();
    for (const [verdict, count] of Object.entries(this.world.checker.verdicts))
      this.report.count(`verdicts "${verdict}"`, count);
    await this.fleet.timeline.sleep(SETTLING_MS);
  }

  private async noteStalls(): Promise<void> {
    const { world } = this;
    for (;;) {
      const fromMs = world.nowMs;
      await world.pause(TICK_MS);
      if (world.nowMs - fromMs < TICK_MS + STALL_MS) continue;
      world.disturbances.all.push(world.since(fromMs));
      this.report.count('stalls of the test process');
    }
  }
}

/** Removes all that the applications of a chapter have registered and written. */
async function clear(fleet: Fleet): Promise<void> {
  const { first, agents } = fleet;
  for (const agent of agents)
    for (const id of Object.keys(await fleet.json<object>(agent, `GET /agent/services?ns=${NAMESPACE}`)))
      await fleet.ask(agent, `PUT /agent/service/deregister/${id}?ns=${NAMESPACE}`);
  for (const { ID, Service } of await fleet.json<{ ID: string; Service: { Namespace?: string } }[]>(
    first,
    'GET /query',
  ))
    if (Service.Namespace === NAMESPACE) await fleet.json(first, `DELETE /query/${ID}`);
  for (const { Node, Address } of await fleet.json<{ Node: string; Address: string }[]>(first, 'GET /catalog/nodes'))
    if (Address.startsWith(INSTANCE_PREFIX)) await fleet.json(first, 'PUT /catalog/deregister', { Node });
  await fleet.json(first, `DELETE /namespace/${NAMESPACE}`);
  await fleet.waitFor(
    'the deletion of the namespace',
    async () => (await fleet.ask(first, `GET /namespace/${NAMESPACE}`)).status === 404,
  );
}
