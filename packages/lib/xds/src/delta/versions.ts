/** A version is all that a reconnecting proxy reports of a resource. It has the form `[mark-]hash[@target][#suffix]`. */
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

/** A cluster whose secrets have a former suffix gets no new certificates or roots. */
export const withSuffix = (version: string, suffix: string): string => `${version}#${suffix}`;

/** Whether a proxy's version can stand in for another one: it has the same target, and the same secrets. */
export function canStandIn(had: string, wanted: string): boolean {
  const [one, other] = [had, wanted].map((version) => /@([^#]*)/.exec(version)?.[1]);
  return hasSameSecrets(had, wanted) && (one === undefined || other === undefined || one === other);
}

/** A proxy outlives an upgrade, so its version can name no suffix. Then it is at least older than every forced rotation. */
function hasSameSecrets(had: string, wanted: string): boolean {
  const [one, other = ''] = [had, wanted].map((version) => version.split('#')[1]);
  return one === undefined ? !other.includes('~g') : one === other;
}
