import type { Permit } from './permit';

/** Returns one permit for several topics of the same token, or undefined if one of theirs is missing. */
export function jointPermit(given: readonly (Permit | undefined)[]): Permit | undefined {
  const permits = given.filter((one) => one !== undefined);
  const [first] = permits;
  if (!first || permits.length < given.length) return undefined;
  return {
    accessor: first.accessor,
    authorizer: first.authorizer,
    tenant: first.tenant,
    get isCurrent() {
      return permits.every(({ isCurrent }) => isCurrent);
    },
    get isTokenCurrent() {
      return first.isTokenCurrent;
    },
    hold(ended) {
      const releases = permits.map((one) => one.hold(ended));
      return () => releases.forEach((release) => release());
    },
  };
}
