import { schema } from '../description/json-schema';

/** Members that a few answers have instead of headers. */
export const queryMeta = {
  Index: schema.integer,
  LastContact: schema.integer,
  KnownLeader: schema.boolean,
  ConsistencyLevel: schema.string,
  NotModified: schema.boolean,
  Backend: schema.integer,
  ResultsFilteredByACLs: schema.boolean,
};
