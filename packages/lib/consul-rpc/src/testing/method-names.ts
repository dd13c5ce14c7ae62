import { allMethods, type MethodParts } from '../methods/all-methods';

/** The names of all methods that agents can call. The methods use their parts only when they are called. */
export const METHOD_NAMES: readonly string[] = Object.keys(allMethods({} as MethodParts));
