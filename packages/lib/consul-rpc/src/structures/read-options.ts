import {
  durations,
  nanoseconds,
  flags,
  integer,
  integers,
  text,
  texts,
  type Read,
  type Structure,
} from '@tribune/consul-data/forms';

/** Members of structures that many others contain. */
export const READ = {
  ...texts('Token', 'Filter'),
  ...flags('AllowStale', 'RequireConsistent', 'UseCache', 'MustRevalidate', 'AllowNotModifiedResponse'),
  MaxQueryTime: nanoseconds,
  ...durations('MaxStaleDuration', 'MaxAge', 'StaleIfError'),
  MinQueryIndex: integer,
};
export type ReadOptions = Read<Structure<typeof READ>>;

export const META = {
  ...flags('KnownLeader', 'NotModified', 'ResultsFilteredByACLs'),
  ...integers('Index', 'Backend'),
  LastContact: nanoseconds,
  ConsistencyLevel: text,
};
export type Meta = Partial<Read<Structure<typeof META>>>;

export const INDEXES = integers('CreateIndex', 'ModifyIndex');
