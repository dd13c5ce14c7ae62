/** Decides what happens to a call that no intention matches. Proxies, checks, plans and the web UI all ask here. */

export type DefaultIntention = 'allow' | 'deny';

export interface IntentionSettings {
  readonly defaultIntentionPolicy?: DefaultIntention | undefined;
  readonly accessControl: { readonly defaultPolicy: DefaultIntention };
}

/** Returns the default that one agent's settings ask for. As in Consul, `acl.default_policy` counts even without `acl.enabled`. */
export const defaultIntentionOf = ({ defaultIntentionPolicy, accessControl }: IntentionSettings): DefaultIntention =>
  defaultIntentionPolicy ?? accessControl.defaultPolicy;

/** Combines the defaults of a proxy's agent and of its server, as far as they are known: a `deny` of either holds. */
export const isAllowedByDefault = (...defaults: readonly (DefaultIntention | undefined)[]): boolean =>
  !defaults.includes('deny');
