import type { RowOf } from '../../api/request';
import { useAnswer } from '../../live/answers';

export type Change = RowOf<'GET /v1/key-changes'>;

/** The proposals and canary values of a key, or of all keys in a folder. */
export function useChanges(name: string, isFolder = false): readonly Change[] {
  const { data = [] } = useAnswer('GET /v1/key-changes', { prefix: name }).value;
  return data.filter(({ Key }) => isFolder || Key === name);
}
