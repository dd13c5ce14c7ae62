import type { ServiceDefinition } from './definition';

/** How an attempt to register ends early. */
export interface Cancellation {
  /** No further request is sent. */
  readonly signal?: AbortSignal | undefined;
  /** The request on its way is given up. */
  readonly ofRequest?: AbortSignal | undefined;
}

/** Keeps an instance in the catalog: by a lease, or at an agent. */
export interface Registrar {
  /** The restore of a backup can undo a change, and renewals report the maintenance. An agent keeps its own registrations. */
  readonly canGoBack: boolean;
  /** The instance's maintenance at the last renewal. It is undefined if the response has not described the instance. */
  readonly maintenance?: { readonly reason: string | undefined } | undefined;
  /** Takes the instance over if another process has it. */
  register(definition: ServiceDefinition, cancellation: Cancellation): Promise<unknown>;
  /** Also registers an instance that is missing. Rejects with `CONFLICT` if another process has taken the instance over. */
  update(definition: ServiceDefinition): Promise<unknown>;
  /** As `update`; rejects with `NOT_FOUND` if the instance has to be registered again. */
  renew(signal: AbortSignal): Promise<unknown>;
  /** With a reason, the instance gets no requests; without, it gets them again. */
  suspend(reason: string | undefined): Promise<unknown>;
  /** The instance gets no new requests, and is gone after `drainMs`. */
  release(drainMs: number, signal?: AbortSignal): Promise<unknown>;
}
