import { computed, effect, signal, untracked } from '@preact/signals';
import { datacenter, tenant } from '../shell/router';
import { token } from './token';

/** Names the token, the datacenter and the tenant with which this tab sends its requests. */
export const sender = computed(() => JSON.stringify([token.value?.secret, datacenter.value, tenant.value]));

const ended = signal(0);

/**
 * Names what all rows, answers, drafts and dialogs of this tab belong to: a token, a tenant, and one history of a datacenter. Whatever
 * keeps such a thing has it as its key, or discards it in {@link onScopeEnd}.
 */
export const scope = computed(() => `${sender.value} ${ended.value}`);

/** The token was refused, or the datacenter has another history. */
export const endScope = (): void => void ended.value++;

export function onScopeEnd(discard: () => void): void {
  let known = scope.peek();
  effect(() => {
    if (scope.value === known) return;
    known = scope.value;
    untracked(discard);
  });
}
