import { showTenants } from '@tribune/http-api';
import { TENANCY } from '@tribune/model';
import { hasTenants, type Delta, type View } from '@tribune/state-store';

/** The switch for namespaces and admin partitions, as this process knows it. */
export interface Tenancy {
  readonly isEnabled: boolean;
}

/** Follows the switch in a view, and has records printed with their tenants while it is on. */
export class ViewTenancy implements Tenancy {
  private hide: (() => void) | undefined;
  private unfollow: (() => void) | undefined;

  constructor(private readonly view: View) {}

  get isEnabled(): boolean {
    return this.hide !== undefined;
  }

  start(): void {
    const update = (): void => this.set(hasTenants(this.view.tables));
    this.unfollow = this.view.follow((_, deltas) => deltas.some(isOfSwitch) && update(), ['entries']);
    update();
  }

  stop(): void {
    this.unfollow?.();
    this.set(false);
  }

  private set(isEnabled: boolean): void {
    if (isEnabled === this.isEnabled) return;
    this.hide?.();
    this.hide = isEnabled ? showTenants() : undefined;
  }
}

const isOfSwitch = (delta: Delta): boolean => delta.table === 'entries' && delta.row.kind === TENANCY.kind;
