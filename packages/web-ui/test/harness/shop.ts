import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { freePort } from '@tribune/testkit';
import type { Page } from 'playwright-core';
import { TestBrowser, type WindowOptions } from './test-browser';

/** Shorter than the time that Jest gives it, so that the error tells what has happened. */
const START_MS = 220_000;
type TokenName = 'management' | 'on-call' | 'release-pipeline' | 'visitor';

/** An agent with the data of a web shop, and a browser. */
export class Shop {
  /** Errors of all pages: a test that expects none looks here. */
  readonly errors: string[] = [];

  private constructor(
    readonly url: string,
    readonly dnsPort: number,
    readonly tokens: Readonly<Record<TokenName, string>>,
    private agent: ChildProcess,
    readonly browser: TestBrowser,
  ) {}

  /**
   * @param hcl further configuration of the agent
   * @param data `large`: instead of the shop, a cluster of 1,500 services and 800 nodes. `none`: only the management token
   */
  static async open(hcl = '', data: 'shop' | 'large' | 'none' = 'shop'): Promise<Shop> {
    const ports = await Promise.all(Array.from({ length: 6 }, () => freePort()));
    const start = join(__dirname, '../seed/start.mjs');
    // The pipe ends it with this process.
    const args = ['--require', join(__dirname, '../../../../dist/end-with-parent.cjs'), start, ports.join(), hcl, data];
    const agent = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    const [{ url, dnsPort, tokens }, browser] = await Promise.all([started(agent), TestBrowser.launch()]);
    return new Shop(url.replace(/\/ui\/$/, ''), dnsPort, tokens, agent, browser);
  }

  /** A call of the HTTP API, as an operator would make it with curl. */
  async call<T>(line: string, body?: object | string, token: TokenName = 'management'): Promise<T> {
    const [method, path] = line.split(' ') as [string, string];
    const text = typeof body === 'object' ? JSON.stringify(body) : body;
    const response = await fetch(this.url + path, {
      method,
      body: text,
      headers: { 'X-Consul-Token': this.tokens[token] },
    });
    if (!response.ok) throw new Error(`${line}: ${response.status} ${await response.text()}`);
    return (await response.json()) as T;
  }

  /**
   * A new tab, signed in; its windows share nothing with those of other calls.
   * @param token one of the shop, `none`, or a secret
   */
  async tab(path: string, token = 'on-call', options: WindowOptions = {}): Promise<Page> {
    const context = await this.browser.window({ reducedMotion: 'reduce', ...options });
    if (token !== 'none') {
      const secret = this.tokens[token as TokenName] ?? token;
      const text = JSON.stringify({ secret, accessor: '', name: token });
      // Firefox runs it in the empty page of a new tab, too, which has no storage.
      await context.addInitScript(
        (kept) => location.protocol === 'http:' && sessionStorage.setItem('tribune-token', kept),
        text,
      );
    }
    const page = await context.newPage();
    page.on('pageerror', (error) => this.errors.push(String(error)));
    page.on('console', (message) => message.text().includes('Content Security') && this.errors.push(message.text()));
    page.on('request', (request) => {
      const isOwn = /^(data|blob):/.test(request.url()) || request.url().startsWith(this.url);
      // Identity providers have pages of their own.
      if (!isOwn && !request.isNavigationRequest()) this.errors.push(`${request.url()} is not of this agent`);
    });
    await page.goto(`${this.url}/ui/eu-central/${path}`);
    return page;
  }

  /** As if the machine had lost its power. */
  async killAgent(): Promise<void> {
    this.agent.kill('SIGTERM');
    if (this.agent.exitCode === null) await once(this.agent, 'exit');
  }

  /** The development agent keeps nothing, so it returns as another cluster. */
  async startAgain(): Promise<void> {
    this.agent = spawn(process.execPath, this.agent.spawnargs.slice(1), { stdio: ['pipe', 'pipe', 'inherit'] });
    await started(this.agent);
  }

  async close(): Promise<void> {
    await this.browser.close().finally(() => this.killAgent());
  }
}

interface Started {
  readonly url: string;
  readonly dnsPort: number;
  readonly tokens: Record<TokenName, string>;
}

async function started(agent: ChildProcess): Promise<Started> {
  let text = '';
  const timer = setTimeout(() => agent.kill('SIGTERM'), START_MS);
  for await (const chunk of agent.stdout!) {
    text += String(chunk);
    if (text.endsWith('}\n')) break;
  }
  clearTimeout(timer);
  if (agent.killed || text === '') throw new Error('The agent and its data were not ready in time');
  return JSON.parse(text) as Started;
}
