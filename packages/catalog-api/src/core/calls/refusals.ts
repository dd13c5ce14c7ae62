import { HttpError } from '@tribune/platform/http-error';

/** For a write whose condition does not hold. */
export const unmetCondition = (message: string): HttpError => new HttpError(409, message, { errorCode: 'changed' });

/** Throws unless an object still has the index that `cas` has given. `index` is undefined for one that does not exist. */
export function requireIndex(cas: number | undefined, index: number | undefined, noun: string): void {
  if (cas === undefined || cas === (index ?? 0)) return;
  if (cas === 0) throw unmetCondition(`This ${noun} exists already.`);
  throw unmetCondition(`Somebody else has ${index === undefined ? 'deleted' : 'changed'} this ${noun} meanwhile.`);
}

export const noClusterLeader = (): HttpError => new HttpError(500, 'No cluster leader');
