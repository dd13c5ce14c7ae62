import type { Need, OperationName } from '@tribune/http-api';
import type { Subject } from '../fixture/subject';

/** The form that a read has on another interface than HTTP. */
export interface ReadTwin {
  /** The name of the HTTP read that must show the same objects, and needs the same permissions. */
  readonly like?: string;
  readonly needs?: readonly Need[];
  readonly request?: (subject: Subject) => object;
}

/** The form that a write has on another interface. It starts from the objects of the HTTP sample, and must make the same change. */
export interface WriteTwin {
  readonly does: OperationName;
  readonly request: (subject: Subject) => object;
}

/** A method has twins, or a sentence that says why it has none. */
export type Twins = Readonly<Record<string, readonly (ReadTwin | WriteTwin)[] | string>>;

export const like = (name: string, request?: ReadTwin['request']): ReadTwin => ({
  like: name,
  ...(request && { request }),
});
export const needing = (needs: readonly Need[], request?: ReadTwin['request']): ReadTwin => ({
  needs,
  ...(request && { request }),
});
export const does = (name: OperationName, request: WriteTwin['request']): WriteTwin => ({ does: name, request });

export const readsOf = (twins: Twins): readonly (readonly [method: string, ReadTwin])[] =>
  listed(twins).filter((entry): entry is [string, ReadTwin] => !('does' in entry[1]));

export const writesOf = (twins: Twins, name: OperationName): readonly (readonly [method: string, WriteTwin])[] =>
  listed(twins).filter((entry): entry is [string, WriteTwin] => 'does' in entry[1] && entry[1].does === name);

const listed = (twins: Twins): [string, ReadTwin | WriteTwin][] =>
  Object.entries(twins).flatMap(([method, all]) =>
    typeof all === 'string' ? [] : all.map((twin): [string, ReadTwin | WriteTwin] => [method, twin]),
  );
