import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, firefox, type Browser, type BrowserContext, type BrowserContextOptions } from 'playwright-core';
import { watchDialogs } from './dialog-check';
import { recordWrites } from './written-calls';

interface Known {
  readonly programs: readonly string[];
  /** Those of Chromium switch off what each new window would load for itself: that takes three times as long as the pages. */
  readonly args: readonly string[];
}

const known = JSON.parse(readFileSync(join(__dirname, '../browsers.json'), 'utf8')) as Record<BrowserName, Known>;

export type BrowserName = 'chromium' | 'firefox';
/** `npm run test:ui` runs all tests in one browser after the other. */
export const browserName = (process.env.TRIBUNE_UI_BROWSER ?? 'chromium') as BrowserName;
const { programs, args } = known[browserName];

/** Of the system; undefined if there is none. */
export const browserProgram = [process.env[browserName.toUpperCase()] ?? '', ...programs].find((path) =>
  existsSync(path),
);

/** Only for what never comes: an overloaded machine can take ten times as long. `TRIBUNE_UI_WAIT_MS` shortens it. */
const WAIT_MS = Number(process.env.TRIBUNE_UI_WAIT_MS ?? 120_000);

export interface WindowOptions extends BrowserContextOptions {
  /** The UI loads all its pages when it is idle, which costs more than most tests. Without this, it never seems idle. */
  readonly loadsAhead?: boolean;
}

interface Window {
  readonly context: BrowserContext;
  /** The name of the test that has opened it; undefined for one that all tests of a file use. */
  readonly test: string | undefined;
}

interface BidiMessage {
  readonly method?: string;
  readonly params?: Readonly<Record<string, unknown>>;
}

/** What Playwright and Firefox send to each other. */
interface BidiSession {
  send: (method: string, parameters: object) => Promise<unknown>;
  readonly connection: { readonly _transport: { onmessage: (message: BidiMessage) => void } };
}

/**
 * Firefox as it is published, driven by WebDriver BiDi. Playwright sets media features for each new window, which Firefox does not
 * know: `colorScheme` has no effect there, and motion is degraded for all windows. Of downloads it expects a name that Firefox
 * does not give.
 */
async function launchFirefox(options: object): Promise<Browser> {
  const firefoxUserPrefs = { 'ui.prefersReducedMotion': 1 };
  const browser = await firefox.launch({ ...options, channel: 'moz-firefox', firefoxUserPrefs });
  const { _connection: connection } = browser as unknown as {
    readonly _connection: { readonly toImpl: (of: Browser) => { readonly _browserSession: BidiSession } };
  };
  const session = connection.toImpl(browser)._browserSession;
  const send = session.send.bind(session);
  session.send = async (method, parameters) =>
    method === 'emulation.setMediaFeaturesOverride' ? {} : send(method, parameters);
  const { _transport: transport } = session.connection;
  const receive = transport.onmessage;
  transport.onmessage = ({ method, params, ...rest }) => {
    const isDownload = method?.startsWith('browsingContext.download');
    receive({ ...rest, method, params: isDownload ? { download: params!.url, ...params } : params });
  };
  return browser;
}

/** Chromium or Firefox without a window on the screen. */
export class TestBrowser {
  private readonly dialogFaults = new Set<string>();
  /** Jest keeps the name of the last test during hooks, also that of the file before in a group. */
  private readonly earlierTest = expect.getState().currentTestName;
  private windows: readonly Window[] = [];

  private constructor(private readonly browser: Browser) {}

  static async launch(): Promise<TestBrowser> {
    const options = { executablePath: browserProgram, args: [...args] };
    return new TestBrowser(await (browserName === 'firefox' ? launchFirefox(options) : chromium.launch(options)));
  }

  /** It shares nothing with others. Those of earlier tests are closed: their pages would go on asking the agent. */
  async window({ loadsAhead, ...options }: WindowOptions = {}): Promise<BrowserContext> {
    const { currentTestName } = expect.getState();
    const test = currentTestName === this.earlierTest ? undefined : currentTestName;
    const isOver = (one: Window): boolean => one.test !== undefined && one.test !== test;
    const old = this.windows.filter(isOver);
    this.windows = this.windows.filter((one) => !isOver(one));
    await Promise.all(old.map(({ context }) => context.close()));
    const context = await this.browser.newContext(options);
    context.setDefaultTimeout(WAIT_MS);
    if (!loadsAhead) await context.addInitScript(() => void (globalThis.requestIdleCallback = () => 0));
    recordWrites(context);
    await watchDialogs(context, (fault) => this.dialogFaults.add(fault));
    this.windows = [...this.windows, { context, test }];
    return context;
  }

  /** Throws if a dialog has had a button out of sight since the last call. */
  checkDialogs(): void {
    const faults = [...this.dialogFaults];
    this.dialogFaults.clear();
    if (faults.length > 0) throw new Error(faults.join('\n'));
  }

  async close(): Promise<void> {
    await this.browser.close();
    this.checkDialogs();
  }
}
