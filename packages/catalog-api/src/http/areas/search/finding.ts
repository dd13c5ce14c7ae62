import { tenantOf, type StoredName, type Tenancy } from '@tribune/tenancy';
import { tenantJson } from '../../tenant-json';
import { matchIn, type Match } from './match';
import type { Needle } from './needle';
import type { SearchScope } from './search-scope';

/** A thing in which the text was found, as JSON. */
export type Finding = Thing & ReturnType<typeof tenantJson> & { readonly Matches: readonly Match[] };

type Thing =
  | { readonly Kind: 'service'; readonly Service: string }
  | { readonly Kind: 'instance'; readonly Node: string; readonly Service: string; readonly ServiceID: string }
  | { readonly Kind: 'node'; readonly Node: string }
  | { readonly Kind: 'key'; readonly Key: string };

/**
 * One thing that was looked at. Undefined: a part of one, one of the other pass, or one that the token may not
 * read. A search can pause after each.
 */
export type Step = Visited | undefined;

export interface Visited {
  /** Its place in the order of its kind, from which a later search can go on. */
  readonly at: Position;
  readonly finding: Finding | undefined;
}

/** A search has one pass for `all` things, or first one for those whose whole name or address is asked for, and then one for the others. */
export type Pass = 'all' | 'exact' | 'partial';

export const isOfPass = <Row>(
  pass: Pass,
  isExact: (scope: SearchScope, row: Row) => boolean,
  scope: SearchScope,
  row: Row,
): boolean => pass === 'all' || isExact(scope, row) === (pass === 'exact');

export type Position = readonly StoredName[];

/** A service can have thousands of tags that match. */
const MATCHES_MAX = 10;

/** Collects what is found in one thing. */
export class Matches {
  private readonly found: Match[] = [];
  /** Those that have not been found yet. */
  private missing: readonly Needle[];

  constructor(private readonly scope: Tenancy & { readonly needles: readonly Needle[] }) {
    this.missing = scope.needles;
  }

  look(field: string, text: string): void {
    const needles = this.found.length < MATCHES_MAX ? this.scope.needles : this.missing;
    for (const needle of needles) this.add(needle, matchIn(field, text, needle));
  }

  /** Most tagged addresses are the same as the address. */
  lookInAddresses(address: string, tagged: readonly string[]): void {
    this.look('Address', address);
    for (const other of new Set(tagged)) if (other !== address) this.look('Address', other);
  }

  /** `name=value`, so that both can be looked for together. */
  lookInMeta(meta: Readonly<Record<string, string>> | null): void {
    for (const name in meta) this.look('Meta', `${name}=${meta[name]}`);
  }

  add(needle: Needle, match: Match | undefined): void {
    if (!match) return;
    this.found.push(match);
    this.missing = this.missing.filter((one) => one !== needle);
  }

  /** The last name of the position tells the tenant. */
  visited(at: Position, thing: Thing): Visited {
    if (this.missing.length > 0) return { at, finding: undefined };
    return {
      at,
      finding: { ...thing, ...tenantJson(tenantOf(at.at(-1)!), this.scope.hasTenants), Matches: this.found },
    };
  }
}
