import type { Lack } from '@tribune/acl';
import type { Permit } from './permit';
import type { Permits } from './permits';

type Asked = ReturnType<Permits['get']>;

/** Returns one permit for several topics of the same token, or undefined if one of theirs is missing. */
export function jointPermit(asked: readonly Asked[]): Asked {
  if (asked.length <= 1) return asked[0];
  if (asked.includes(undefined)) return undefined;
  if (asked.every(isDecided)) return new JointPermit(asked);
  return Promise.all(asked.map((one) => Promise.resolve(one))).then(jointPermit);
}

const isDecided = (asked: Asked): asked is Permit => !(asked instanceof Promise);

class JointPermit implements Permit {
  readonly decoded: Permit['decoded'];
  readonly accessor: string;
  readonly authorizer: Permit['authorizer'];
  readonly tenant: Permit['tenant'];
  readonly hasTenants: Permit['hasTenants'];

  constructor(private readonly permits: readonly Permit[]) {
    const first = permits[0]!;
    this.decoded = first.decoded;
    this.accessor = first.accessor;
    this.authorizer = first.authorizer;
    this.tenant = first.tenant;
    this.hasTenants = first.hasTenants;
  }

  get isCurrent(): boolean {
    return this.permits.every(({ isCurrent }) => isCurrent);
  }

  get isTokenCurrent(): boolean {
    return this.permits[0]!.isTokenCurrent;
  }

  get isCounted(): boolean {
    return this.permits.some(({ isCounted }) => isCounted);
  }

  noteLacks(lacks: readonly Lack[]): void {
    this.permits[0]!.noteLacks?.(lacks);
  }

  hold(ended: () => void): () => void {
    const releases = this.permits.map((one) => one.hold(ended));
    return () => releases.forEach((release) => release());
  }
}
