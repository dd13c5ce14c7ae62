import { computed, signal, type ReadonlySignal } from '@preact/signals';
import { token } from '../api/token';
import { contentPath, settings } from '../settings';
import { addressOf, parseAddress, withoutTenant } from './address';
import { DEFAULT_NAME, isSameTenant, type Tenant } from './tenant';

const current = signal(new URL(location.href));

/** Where the user is. */
export const address = computed(() =>
  parseAddress(current.value.pathname, current.value.search, contentPath, settings.datacenter),
);

/** Changes only with the datacenter, not with each page. */
export const datacenter = computed(() => address.value.datacenter);

/** The tenant of the token, in which the UI starts. */
export const homeTenant = (): Tenant => ({
  partition: token.value?.partition ?? DEFAULT_NAME,
  namespace: token.value?.namespace ?? DEFAULT_NAME,
});

const isSigningIn = computed(() => address.value.place === 'sign-in');

/** The sign-in page does not use the tenant of the token that it replaces: auth methods are usually in `default`. */
const partOfTenant = (part: keyof Tenant): ReadonlySignal<string> =>
  computed(() =>
    settings.tenants ? address.value[part] || (isSigningIn.value ? DEFAULT_NAME : homeTenant()[part]) : DEFAULT_NAME,
  );
const [partition, namespace] = [partOfTenant('partition'), partOfTenant('namespace')];

/** The tenant of the address, or else that of the token. The value changes only with the tenant, not with each page. */
export const tenant = computed((): Tenant => ({ partition: partition.value, namespace: namespace.value }));

/** Returns the address of a page of any tenant and datacenter. */
export function hrefIn(to: Tenant, inDatacenter: string, ...parts: string[]): string {
  const prefixes = settings.tenants ? [`_${to.partition}`, `~${to.namespace}`] : [];
  return addressOf(contentPath, [...prefixes, inDatacenter, ...parts]);
}

/**
 * The address of a page in this tenant and datacenter: `href('services', name, 'instances')`. Links of the sign-in page name no
 * tenant, so that they lead to that of the new token.
 */
export const href = (...parts: string[]): string =>
  isSigningIn.value
    ? addressOf(contentPath, [datacenter.value, ...parts])
    : hrefIn(tenant.value, datacenter.value, ...parts);

/** Returns the address of a page in a namespace of this partition. Without a namespace, it is that of this tab. */
export const hrefInNamespace = (namespace: string | undefined, ...parts: string[]): string =>
  hrefIn({ ...tenant.value, namespace: namespace || tenant.value.namespace }, datacenter.value, ...parts);

/** The sign-in page, which leads back here. Unless the user has chosen another tenant, it leads to that of the new token. */
export const signInHref = (): string => {
  const { pathname, search } = current.value;
  const back = isSameTenant(tenant.value, homeTenant()) ? withoutTenant(pathname, contentPath) : pathname;
  return addressOf(contentPath, [datacenter.value, 'sign-in'], { to: back + search });
};

/** Where the user was before he signed in. Only pages of this UI. */
export function placeBefore(): string {
  const to = address.peek().query.get('to') ?? '';
  return to.startsWith(contentPath) && !to.startsWith('//') ? to : href('overview');
}

/** The same page with other parameters; `undefined` or '' removes one. */
export function withQuery(changes: Readonly<Record<string, string | undefined>>): string {
  const { query } = address.peek();
  const { pathname } = current.peek();
  const next = new URLSearchParams(query);
  for (const [name, value] of Object.entries(changes)) {
    if (value) next.set(name, value);
    else next.delete(name);
  }
  return next.size > 0 ? `${pathname}?${next}` : pathname;
}

/** @param how `replace`: the back button does not stop at the page before */
export function go(to: string, how: 'push' | 'replace' = 'push'): void {
  const url = new URL(to, location.href);
  if (url.href === current.peek().href) return;
  const isOtherPage = url.pathname !== current.peek().pathname;
  if (how === 'push') history.pushState(null, '', url);
  else history.replaceState(null, '', url);
  current.value = url;
  if (isOtherPage && how === 'push') scrollTo(0, 0);
}

/** Links within the UI do not load the page again. */
function followLink(event: MouseEvent): void {
  const link = (event.target as Element).closest?.('a');
  const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
  if (!link || !isPlain || event.defaultPrevented || link.target || link.hasAttribute('download')) return;
  const url = new URL(link.href, location.href);
  if (url.origin !== location.origin || !url.pathname.startsWith(contentPath)) return;
  event.preventDefault();
  go(url.href);
}

export function startRouter(): void {
  addEventListener('popstate', () => (current.value = new URL(location.href)));
  document.addEventListener('click', followLink);
}
