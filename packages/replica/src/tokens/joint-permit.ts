import type { Permit } from './permit';
import type { Permits } from './permits';

type Asked = ReturnType<Permits['get']>;

/** Returns one permit for several topics of the same token, or undefined if one of theirs is missing. */
export const jointPermit = (asked: readonly Asked[]): Asked =>
  asked.length === 1 ? asked[0] : Promise.all(asked.map((one) => Promise.resolve(one))).then(joined);

function joined(given: readonly (Permit | undefined)[]): Permit | undefined {
  const permits = given.filter((one) => one !== undefined);
  const [first] = permits;
  if (!first || permits.length < given.length) return undefined;
  return {
    accessor: first.accessor,
    authorizer: first.authorizer,
    tenant: first.tenant,
    hasTenants: first.hasTenants,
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
