import { isAbsolute, join } from 'node:path';
import { OWN_CHECKOUT } from '../machine/process';
import type { Builds } from './rollout';

interface Tooling {
  readonly PREVIOUS_RELEASE: { readonly commit: string };
  checkout(commit: string): string;
}

const tooling = (name: string): Tooling => require(join(OWN_CHECKOUT, 'packages/dev/tooling/suites', name)) as Tooling;

const directoryOf = (build: string): string =>
  isAbsolute(build) ? build : tooling('release-checkout.mjs').checkout(build);

/** Builds the checkouts of a run. Each is given as a commit or a directory, and the previous one defaults to the newest release. */
export function buildsOf({ current, previous }: Builds, isUpgrade: boolean): Builds {
  const newest = (): string => tooling('releases.mjs').PREVIOUS_RELEASE.commit;
  return {
    current: current && directoryOf(current),
    previous: isUpgrade ? directoryOf(previous ?? newest()) : undefined,
  };
}
