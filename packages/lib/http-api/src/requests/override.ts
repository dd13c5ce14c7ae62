import { bool, initially, int, optional, record, text, type Type, type ValueOf } from '../type';

/** A member that can be absent, which is not the same as null. */
const settable = <T, Given>(type: Type<T, Given>) =>
  initially<T | null | undefined, Given | null, unknown>(optional(type), undefined);

/** The body of `PUT /v1/catalog/instance/` and `PUT /v1/catalog/node/`. */
export const overrideRequest = record('Override', {
  Maintenance: settable(bool),
  Drain: settable(bool),
  DrainUntil: settable(text),
  Weight: settable(int),
  Reason: settable(text),
});
export type OverrideRequest = ValueOf<typeof overrideRequest>;
