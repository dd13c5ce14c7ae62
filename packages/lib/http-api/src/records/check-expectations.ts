import { schema } from '../description/json-schema';
import { initially, maybe, numberText, scalar, type Type } from '../type';

/** Status codes and ranges, kept as a text such as `200-299,401`. A number or a list means the same. */
export const statusCodes: Type<string, string> = scalar('string', '', {
  schema: schema.string,
  exact(given) {
    const parts = [given].flat().map((one) => (typeof one === 'string' ? one : numberText(one)));
    return parts.includes(undefined) ? undefined : parts.join(',');
  },
});

/** A member that stays undefined while it is absent, so that definitions without it are stored as in earlier versions. */
export const added = <T, Given, Printed>(
  type: Type<T, Given, Printed>,
): Type<T | undefined, Given, NonNullable<Printed> | undefined> => initially(maybe(type), undefined);
