/** A version is all that a reconnecting proxy reports of a resource. It has the form `[mark-]hash[@target]`. */
const GUESS = 'guess-';

/** Marks a resource whose input has not answered. */
export const asGuess = (version: string): string => GUESS + version;

export const isGuess = (version: string): boolean => version.startsWith(GUESS);

/** Returns a version of the same target that no resource has. */
export const outdated = (version: string): string => `outdated-${version}`;

/** Marks what is left of a version without its invalid sections. */
export const salvaged = (version: string): string => `salvaged-${version}`;

/** The clusters of a failover are named by their position, so one name can lead to different targets over time. */
export const withTarget = (hash: string, target: string): string => `${hash}@${target}`;

export function haveSameTarget(a: string, b: string): boolean {
  const [one, other] = [a.split('@')[1], b.split('@')[1]];
  return one === undefined || other === undefined || one === other;
}
