import { isReloaded } from '../reload';
import { agentFields, leavesOf, type PathedLeaf } from '../schema/agent-fields';
import type { AnyLeaf } from '../schema/field';
import { TOPICS } from './index';

/** One row of the configuration reference describes one key. */
export interface KeyRow {
  readonly key: string;
  readonly meaning: string;
  /** It is undefined for a field of an object that the schema does not describe. */
  readonly leaf: AnyLeaf | undefined;
  readonly isReloaded: boolean;
}

export interface KeyReference {
  readonly topics: readonly { readonly title: string; readonly rows: readonly KeyRow[] }[];
  /** No topic explains these keys: they are deprecated or have no effect. */
  readonly others: readonly { readonly key: string; readonly leaf: AnyLeaf }[];
}

/** Joins the schema with the meanings of its keys, for the manual. */
export function keyReference(): KeyReference {
  const leaves = leavesOf(agentFields);
  const rowOf = ([key, meaning]: [string, string]): KeyRow => {
    const found = leaves.find((one) => matches(key, one));
    return { key, meaning, leaf: found?.leaf, isReloaded: found !== undefined && isReloaded(found) };
  };
  const explained = TOPICS.flatMap(({ meanings }) => Object.keys(meanings));
  return {
    topics: TOPICS.map(({ title, meanings }) => ({ title, rows: Object.entries(meanings).map(rowOf) })),
    others: leaves
      .filter((one) => !explained.some((key) => matches(key, one)))
      .map(({ path, leaf }) => ({ key: path.join('.'), leaf })),
  };
}

function matches(key: string, { path }: PathedLeaf): boolean {
  const parts = key.split('.');
  return parts.length === path.length && parts.every((part, at) => part === '*' || part === path[at]);
}
