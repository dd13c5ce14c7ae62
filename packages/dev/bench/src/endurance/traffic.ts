import { accessorOf, PORTS, TOKENS } from '@tribune/simulator/real-agents';
import { Load } from '../mixes/load';
import type { Mix } from '../mixes/mix';
import { populate, READ_POLICY } from '../mixes/population';
import { Site } from '../mixes/site';
import { Api } from '../scale/api';
import type { Fleet } from './fleet';
import { SAMPLE_MS, type Report } from './report';

/** A request that has no response after this time counts as a finding, whatever has happened. */
const RESPONSE_MS_MAX = 120_000;

/** The traffic is a generated mix at the client agents. A request may fail only during a disturbance. */
export class Traffic {
  private constructor(
    private readonly fleet: Fleet,
    readonly tokens: readonly string[],
    private readonly sites: readonly Site[],
    private readonly load: Load,
  ) {}

  static async prepare(fleet: Fleet, mix: Mix, scale: number): Promise<Traffic> {
    const tokens = await populate(new Api([fleet.first.address], PORTS.http, TOKENS.operator), mix);
    await fleet.json(fleet.first, `PUT /acl/token/${accessorOf(TOKENS.dns)}`, {
      Policies: [{ Name: 'dns' }, { Name: READ_POLICY }],
    });
    const sites = fleet.clientAgents.map(
      ({ name, address }) =>
        new Site({ name, address, httpPort: PORTS.http, dnsPort: PORTS.dns, mayRestart: true }, tokens),
    );
    await Promise.all(sites.map((site) => site.start()));
    return new Traffic(fleet, tokens, sites, new Load(mix, sites, scale));
  }

  async run(report: Report): Promise<never> {
    const { fleet, load } = this;
    for (; ; load.reset()) {
      const startMs = fleet.timeline.nowMs;
      const hangs = await Promise.race([
        load.apply(SAMPLE_MS / 1_000),
        fleet.timeline.sleep(SAMPLE_MS + RESPONSE_MS_MAX).then(() => true),
      ]);
      if (hangs) report.addFinding('a request of the mix has got no response');
      this.record(report, fleet.isCalmSince(startMs));
      for (const site of this.sites) await this.keepSession(site, report);
    }
  }

  private async keepSession(site: Site, report: Report): Promise<void> {
    const { status } = await this.fleet.ask(this.fleet.first, `PUT /session/renew/${site.session}`);
    if (status !== 404) return;
    report.addFinding('a session of the mix was lost');
    // If its agent is still away, the next round tries again.
    await site.createSession().catch(() => undefined);
  }

  private record(report: Report, isCalm: boolean): void {
    const { ofAllKinds, failures } = this.load;
    report.addSample('latency, ms', 'median', ofAllKinds.percentile(50));
    report.addSample('latency, ms', 'p99', ofAllKinds.percentile(99));
    report.count('requests of the mix', ofAllKinds.count + failures.length);
    report.count('failed requests', failures.length);
    if (failures.length === 0) return;
    const summary = `${failures.length} requests failed: ${[...new Set(failures)].slice(0, 5).join('; ')}`;
    if (isCalm) report.addFinding(summary);
    else report.log(summary);
  }
}
