import { join } from 'node:path';
import type * as Model from '@tribune/model';
import { OWN_CHECKOUT, type Launch, type SimProcess } from '../machine/process';
import type { Timeline } from '../machine/timeline';

/** Each is the directory of a built checkout. */
export interface Builds {
  /** @default this checkout */
  readonly current?: string | undefined;
  /** The cluster begins on this release. */
  readonly previous?: string | undefined;
}

/** Decides which build an agent or a component of one cluster runs when it starts. */
export class Rollout {
  /** With `either`, every restart can be an upgrade or a rollback. */
  target: 'previous' | 'current' | 'either' = 'previous';
  /** The agents with these names stay on the current build. */
  readonly upgraded = new Set<string>();

  constructor(
    private readonly timeline: Timeline,
    private readonly builds: Builds = {},
  ) {}

  get hasPrevious(): boolean {
    return this.builds.previous !== undefined;
  }

  get currentCheckout(): string {
    return this.builds.current ?? OWN_CHECKOUT;
  }

  /** The servers hold the cluster level of the previous release, so that they can be rolled back. */
  get serverSettings(): object {
    const { previous } = this.builds;
    if (!previous) return {};
    const model = require(
      join(previous, 'packages/launcher/node_modules/@tribune/model/dist/cluster-level.js'),
    ) as typeof Model;
    return { max_cluster_level: model.LEVEL };
  }

  /** The defects of a release's components can no longer be fixed, so a run provokes them only where none of them runs. */
  isCurrent({ name }: { readonly name: string }): boolean {
    return !this.hasPrevious || this.upgraded.has(name);
  }

  /** Whether a program is of this release. A defect that is avoided by the release's number is tested again once the next one is out. */
  runs(version: string, { launch: { checkout } }: SimProcess): boolean {
    return checkout === this.builds.previous && this.beginsOn(version);
  }

  beginsOn(version: string): boolean {
    const { previous } = this.builds;
    return !!previous && (require(join(previous, 'package.json')) as { readonly version: string }).version === version;
  }

  nextBuild(agent: string): Pick<Launch, 'checkout' | 'unknownKeys'> {
    const checkout = this.nextCheckout(agent);
    return {
      checkout,
      unknownKeys: checkout === this.builds.previous && this.beginsOn('0.6.0') ? ['allow_unencrypted'] : [],
    };
  }

  private nextCheckout(agent: string): string {
    const [current, { previous }] = [this.currentCheckout, this.builds];
    if (!previous || this.upgraded.has(agent)) return current;
    return this.target === 'either'
      ? this.timeline.pick([current, current, previous])
      : { current, previous }[this.target];
  }
}
