import { equal, match, ok } from 'node:assert/strict';
import { trustedCertificates } from '@tribune/model';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { caOf, installCa, trustOf } from '../cluster-ca';
import { DAY_MS } from '../drills/drill';
import type { Federation } from '../federation/federation';
import { TOKENS } from '../settings';

const DAYS = 3 * 365;
/** Agents look at the date every 30 s, and a client agent whose certificate has expired may have to ask twice. */
const SETTLE_MS = 40_000;
/** Every agent renews before its certificate is 2.4 days old, and it lasts three. */
const RENEWAL_DAYS = 2.5;
const EXPIRY = /source_expiry_timestamp_seconds\{protocol="internal_rpc",source="issued".*\} (\S+)/;

/** The life of a federation with `cluster_ca`: renewals, months without power, and rotations under load. */
export class ClusterCaYears {
  private day = 0;
  private readonly datacenters: readonly Cluster[];
  private readonly agents: readonly (readonly [Cluster, SimAgent])[];

  constructor(private readonly federation: Federation) {
    this.datacenters = [federation.primary, federation.secondary];
    this.agents = this.datacenters.flatMap((cluster) => cluster.agents.map((agent) => [cluster, agent] as const));
  }

  async pass(): Promise<void> {
    const { timeline } = this.federation;
    const events = [this.renew, this.switchOff, this.rotate, this.rotateWithoutSecondary, this.rotateByForce];
    for (let round = 0; this.day < DAYS; round++) {
      await this.jump(timeline.between(30, 150));
      await (events[round] ?? timeline.pick(events)).call(this);
    }
  }

  /** No request fails while all certificates are renewed, or while the CA changes. */
  async rotate(): Promise<void> {
    const former = this.ca().certificate;
    await this.underLoad(async () => {
      equal((await this.change('rotate')).status, 200);
      await this.federation.timeline.sleep(3_000);
      for (const [, agent] of this.agents) if (agent.isServer) equal(trustOf(agent), this.ca().certificate + former);
      match((await this.change('retire')).text, /agents can have certificates of a former CA/);
      await this.jump(RENEWAL_DAYS);
      await this.jump(0.6);
      await this.retire();
    });
  }

  async switchOff(): Promise<void> {
    for (const [, { machine }] of this.agents) machine.losePower();
    this.setClocks(this.federation.timeline.between(4, 200));
    await this.federation.timeline.sleep(1_000);
    for (const [, agent] of this.agents) agent.start();
    await this.check();
  }

  /** The servers find each other again by themselves. A client agent trusts nobody until it has joined again. */
  async rotateByForce(): Promise<void> {
    const { timeline } = this.federation;
    const former = this.ca().certificate;
    equal((await this.change('rotate?force')).status, 200);
    await timeline.sleep(20_000);
    ok(!trustedCertificates(this.ca()).includes(former), 'the former CA is still trusted');
    for (const [cluster, agent] of this.agents) {
      if (agent.isServer) continue;
      ok((await this.write(cluster, agent)).status !== 200, `${agent.name} still has a connection with the former CA`);
      await agent.stop();
      await installCa(agent, this.ca());
      agent.start();
    }
    await this.check();
    for (const [, agent] of this.agents) equal(trustOf(agent), this.ca().certificate);
  }

  private async renew(): Promise<void> {
    await this.underLoad(async () => {
      for (let times = 0; times < 3; times++) await this.jump(RENEWAL_DAYS);
    });
  }

  private async rotateWithoutSecondary(): Promise<void> {
    const { primary, secondary, timeline } = this.federation;
    for (const { machine } of secondary.agents) machine.losePower();
    equal((await this.change('rotate', primary)).status, 200);
    this.setClocks(10);
    await timeline.sleep(SETTLE_MS);
    match((await this.change('retire', primary)).text, /dc2/);
    for (const server of secondary.servers) server.start();
    await primary.until('the retirement', async () => (await this.change('retire', primary)).status === 200, 120_000);
    await timeline.sleep(5_000);
    // They know only the CA that nobody else trusts any more.
    for (const agent of secondary.clientAgents) agent.start();
    await this.check();
  }

  private async retire(): Promise<void> {
    const { status, text } = await this.change('retire');
    equal(status, 200, text);
    await this.federation.timeline.sleep(1_000);
    await this.jump(RENEWAL_DAYS);
    for (const [, agent] of this.agents) equal(trustOf(agent), this.ca().certificate, `the trust of ${agent.name}`);
  }

  private ca() {
    return caOf(this.federation.primary.servers[0]!);
  }

  private change(action: string, cluster = this.federation.timeline.pick(this.datacenters)) {
    return cluster.ask(this.federation.timeline.pick(cluster.agents), `PUT /operator/cluster-ca/${action}`);
  }

  /** The write goes to the other datacenter, and so crosses every kind of connection. */
  private write(cluster: Cluster, agent: SimAgent) {
    const { datacenter } = this.datacenters.find((one) => one !== cluster)!;
    return cluster.clients.http(agent, { method: 'PUT', path: `/kv/load?dc=${datacenter}`, token: TOKENS.operator });
  }

  private async underLoad(work: () => Promise<void>): Promise<void> {
    const failures: string[] = [];
    let isRunning = true;
    const writers = this.agents.map(async ([cluster, agent]) => {
      while (isRunning) {
        const { status, text } = await this.write(cluster, agent);
        if (status !== 200) failures.push(`${agent.name}: ${status} ${text}`);
        await cluster.timeline.sleep(500);
      }
    });
    await work().finally(() => (isRunning = false));
    await Promise.all(writers);
    equal(failures.length, 0, `requests have failed on day ${Math.ceil(this.day)}: ${failures[0]}`);
  }

  private async jump(days: number): Promise<void> {
    this.setClocks(days);
    await this.federation.timeline.sleep(SETTLE_MS);
    await this.check();
  }

  private setClocks(days: number): void {
    const { clusters, primary, timeline } = this.federation;
    this.day += days;
    timeline.log('years', `day ${Math.ceil(this.day)}`);
    for (const { machine } of [primary.applications, ...clusters.flatMap(({ agents }) => agents)])
      machine.host.skewClock(this.day * DAY_MS);
  }

  private async check(): Promise<void> {
    for (const [cluster, agent] of this.agents) {
      const what = `on day ${Math.ceil(this.day)}, a write through ${agent.name}`;
      await cluster.until(what, async () => (await this.write(cluster, agent)).status === 200, 120_000);
      await cluster.until(`on day ${Math.ceil(this.day)}, a renewal by ${agent.name}`, async () => {
        const { text } = await cluster.clients.http(agent, {
          path: '/metrics',
          token: TOKENS.operator,
          isOutsideApi: true,
        });
        return Number(EXPIRY.exec(text)?.[1]) * 1000 > cluster.wallMs + DAY_MS / 2;
      });
    }
  }
}
