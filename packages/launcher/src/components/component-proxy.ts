import { CodedError } from '@tribune/platform';

class ComponentNotRunningError extends CodedError<{ code: 'COMPONENT_NOT_RUNNING'; component: string }> {}

/** Promises and Nest look for these members on any object. */
export const PROBED = /^(then|constructor|on[A-Z].*|before[A-Z].*)$/;

/**
 * Keeps references valid while a component is restarted: calls to `service` go to the current instance, and fail with
 * COMPONENT_NOT_RUNNING while there is none.
 */
export class ComponentProxy<T extends object> {
  readonly service: T;
  private current: T | undefined;

  constructor(private readonly component: string) {
    this.service = new Proxy({} as T, {
      get: (empty, key) => {
        if (typeof key === 'symbol' || (!this.current && PROBED.test(key))) return empty[key as keyof T];
        const target = this.target;
        const value = target[key as keyof T];
        return typeof value === 'function' ? (value as (...args: unknown[]) => unknown).bind(target) : value;
      },
    });
  }

  /** Makes `instance` the current one and returns it. */
  set<I extends T>(instance: I): I {
    this.current = instance;
    return instance;
  }

  private get target(): T {
    if (this.current) return this.current;
    throw new ComponentNotRunningError(
      { code: 'COMPONENT_NOT_RUNNING', component: this.component },
      `${this.component} is not running`,
    );
  }
}
