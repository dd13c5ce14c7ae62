import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';

/** The token on whose behalf something waits. */
export interface Holder {
  readonly accessor: string;
  readonly tenant?: Tenant | undefined;
}

/** Those below their share may exceed the limit by this factor, until the others have been refused down to theirs. */
const RESERVE = 1.25;

interface TenantUse {
  count: number;
  readonly tokens: Map<string, number>;
}

/**
 * Shares the places for watches or blocking queries. Anybody may take the free ones. Once they are gone, a tenant still gets an
 * equal part of them, and a token an equal part of its tenant's.
 */
export class FairRoom {
  private readonly tenants = new Map<string, TenantUse>();
  private count = 0;

  get size(): number {
    return this.count;
  }

  hasRoomFor(holder: Holder, placesMax: number): boolean {
    if (this.count < placesMax) return true;
    if (this.count >= Math.floor(placesMax * RESERVE)) return false;
    const use = this.tenants.get(keyOf(holder));
    if (!use) return true;
    const share = placesMax / this.tenants.size;
    return use.count < share || (use.tokens.get(holder.accessor) ?? 0) < share / use.tokens.size;
  }

  /** Takes a place until the returned function is called, which must happen once. */
  enter(holder: Holder): () => void {
    const [key, { accessor }] = [keyOf(holder), holder];
    this.change(key, accessor, 1);
    return () => this.change(key, accessor, -1);
  }

  private change(key: string, accessor: string, by: number): void {
    let use = this.tenants.get(key);
    if (!use) this.tenants.set(key, (use = { count: 0, tokens: new Map() }));
    const ofToken = (use.tokens.get(accessor) ?? 0) + by;
    this.count += by;
    use.count += by;
    if (ofToken > 0) use.tokens.set(accessor, ofToken);
    else use.tokens.delete(accessor);
    if (use.count === 0) this.tenants.delete(key);
  }
}

const DEFAULT_KEY = `${DEFAULT_TENANT.partition}/${DEFAULT_TENANT.namespace}`;

const keyOf = ({ tenant }: Holder): string =>
  !tenant || tenant === DEFAULT_TENANT ? DEFAULT_KEY : `${tenant.partition}/${tenant.namespace}`;
