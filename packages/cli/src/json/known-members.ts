import { JsonReading, type Type } from '@tribune/http-api/type';
import { printJson, type JsonObject } from './exact-json';

/** What Go's client knows of an answer, as it prints it: members that it does not know are dropped, and missing ones are zero. */
export const known = <T>(type: Type<T>, answer: object): JsonObject =>
  type.print(type.read(answer, new JsonReading(false)), false) as JsonObject;

/** The body of a request, as Go's client writes it. */
export const bodyOf = <T>(type: Type<T>, value: object): string => printJson(known(type, value));
