import type { Page } from 'playwright-core';
import { Shop } from './shop';
import { TestBrowser } from './test-browser';

/** An agent that serves the UI. */
export interface Site {
  /** Such as `http://127.0.0.1:8500`. */
  readonly url: string;
  readonly datacenter: string;
  /** The secret of a management token. */
  readonly secret: string;
  readonly close: () => Promise<unknown>;
}

/** Sends a request such as `GET /v1/kv/a?raw`. It returns JSON or text, and undefined for what does not exist. Other errors throw. */
export type Api = (line: string, body?: object | string) => Promise<any>;

/** One agent and one tab, for many short tests. The tab keeps the UI's files in its cache, so that a page loads quickly. */
export class Stage {
  private readonly errors: string[] = [];

  private constructor(
    readonly site: Site,
    private readonly browser: TestBrowser,
    readonly page: Page,
  ) {
    page.on('pageerror', (error) => this.errors.push(String(error)));
  }

  /** Without `start`, it has a development agent with default-deny ACLs and no data. */
  static async open(start?: () => Promise<Site>, hcl = ''): Promise<Stage> {
    const [site, browser] = await (start ? Promise.all([start(), TestBrowser.launch()]) : emptyShop(hcl));
    const page = await (await browser.window({ reducedMotion: 'reduce' })).newPage();
    await page.goto(`${site.url}/ui/robots.txt`);
    return new Stage(site, browser, page);
  }

  api(namespace?: string, datacenter?: string): Api {
    return async (line, body) => {
      const space = line.indexOf(' ');
      const [method, url] = [line.slice(0, space), new URL(line.slice(space + 1), this.site.url)];
      if (namespace && !url.searchParams.has('ns')) url.searchParams.set('ns', namespace);
      if (datacenter) url.searchParams.set('dc', datacenter);
      const headers = { 'X-Consul-Token': this.site.secret };
      const sent = typeof body === 'object' ? JSON.stringify(body) : body;
      const response = await fetch(url, { method, headers, body: sent });
      const text = await response.text();
      const isMissing = response.status === 404 || response.headers.get('x-tribune-error') === 'not-found';
      if (isMissing && method === 'GET') return undefined;
      if (!response.ok) throw new Error(`${line}: ${response.status} ${text}`);
      return text !== '' && response.headers.get('content-type')?.includes('json') ? JSON.parse(text) : text;
    };
  }

  /** Returns the secret of a new token that has only these rules. */
  async tokenWith(name: string, Rules: string): Promise<string> {
    const { ID } = await this.api()('PUT /v1/acl/policy', { Name: `user-of-${name}`, Rules });
    return (await this.api()('PUT /v1/acl/token', { Description: 'The user', Policies: [{ ID }] })).SecretID;
  }

  async addNamespace(Name: string): Promise<void> {
    await this.api()('PUT /v1/operator/tenancy', { Enabled: true });
    await this.api()('PUT /v1/namespace', { Name });
  }

  /** Loads a page, signed in. */
  async show(path: string, secret = this.site.secret, namespace?: string): Promise<void> {
    const { url, datacenter } = this.site;
    const own = await fetch(`${url}/v1/acl/token/self`, { headers: { 'X-Consul-Token': secret } });
    const { AccessorID: accessor, Description: name } = (await own.json()) as Record<string, string>;
    await this.page.evaluate(
      (text) => sessionStorage.setItem('tribune-token', text),
      JSON.stringify({ secret, accessor, name }),
    );
    await this.page.goto(`${url}/ui/${namespace ? `_default/~${namespace}/` : ''}${datacenter}/${path}`);
  }

  /** Adds the text of the page to the error of a step that fails. */
  async explaining(steps: () => Promise<void>): Promise<void> {
    try {
      await steps();
    } catch (error) {
      const text = await this.page.locator('body').innerText();
      throw new Error(`${String(error)}\nThe page says: ${text.replace(/\s*\n\s*/g, ' | ').slice(-1_500)}`, {
        cause: error,
      });
    }
  }

  /** Throws if a page has thrown an error, or a dialog has had a button out of sight. */
  checkPages(): void {
    expect(this.errors.splice(0)).toEqual([]);
    this.browser.checkDialogs();
  }

  async close(): Promise<void> {
    await this.browser.close().finally(() => this.site.close());
  }
}

async function emptyShop(hcl: string): Promise<[Site, TestBrowser]> {
  const shop = await Shop.open(hcl, 'none');
  const site = { url: shop.url, datacenter: 'eu-central', secret: shop.tokens.management };
  return [{ ...site, close: () => shop.killAgent() }, shop.browser];
}
