import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { basename, join } from 'node:path';
import { messageOf, type Logger } from '@tribune/platform';
import { escapeHtml } from '../../path';
import { bytes, empty, text, type Reply } from '../../reply';
import type { UiOptions } from '../../../wiring/ui-options';
import type { PageSettings } from './page-settings';
import { readSiteFile, tagOf, type SiteFile } from './site-file';

/** Beside the services in a bundle; in the source tree where Vite puts it. */
const BUILT_IN = [join(__dirname, 'ui'), join(__dirname, '../../../../../web-ui/dist')];
const CONTENT_PATH = '/ui/';
/** Scripts of the user, under the name that Consul gives them. */
const PROVIDERS = 'assets/compiled-metrics-providers.js';

const PROTECTION = [
  ...['Content-Security-Policy', "default-src 'self'; frame-ancestors 'none'"],
  ...['Referrer-Policy', 'same-origin', 'X-Content-Type-Options', 'nosniff'],
];

/**
 * The files of the web UI. Every address below its path that is no file opens the start page, which reads the address. Needs
 * no token: the files contain no data.
 */
export class Site {
  readonly contentPath: string;
  private readonly folder: string;

  constructor(
    private readonly options: UiOptions,
    private readonly settings: PageSettings,
    private readonly logger: Logger,
    builtIn = BUILT_IN.find((folder) => existsSync(folder)) ?? BUILT_IN[0]!,
  ) {
    this.contentPath = options.contentPath ?? CONTENT_PATH;
    this.folder = options.dir ?? builtIn;
  }

  /** Undefined for paths that do not belong to the UI. `path` is decoded. */
  answer(request: IncomingMessage, path: string): Reply | Promise<Reply> | undefined {
    if (path === '/' && this.contentPath !== '/') return this.redirect();
    if (`${path}/` === this.contentPath) return this.redirect();
    const isRobots = path === '/robots.txt';
    if (!isRobots && !path.startsWith(this.contentPath)) return undefined;
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return text(405, `method ${request.method} not allowed`, ['Allow', 'GET,HEAD']);
    return this.file(request, isRobots ? 'robots.txt' : path.slice(this.contentPath.length));
  }

  /** 301 as in Consul. */
  private redirect(): Reply {
    return text(301, '', ['Location', this.contentPath]);
  }

  private async file(request: IncomingMessage, path: string): Promise<Reply> {
    const isIndex = path === '' || path === 'index.html';
    if (path === PROVIDERS) return this.providers();
    const accepted = String(request.headers['accept-encoding'] ?? '');
    const found = isIndex ? undefined : await readSiteFile(this.folder, path, accepted);
    if (found) return this.send(request, found, this.isHashed(path) ? 'max-age=31536000, immutable' : 'no-cache');
    // A page of an earlier version asks for its own parts: they are not the start page.
    if (this.isHashed(path)) return text(404, 'This file belongs to another version of the web UI. Reload the page.');
    const index = await this.index();
    return index ? this.send(request, index, 'no-cache') : text(404, 'The web UI has no index.html');
  }

  private isHashed(path: string): boolean {
    return this.options.dir === undefined && path.startsWith('assets/');
  }

  private send({ headers }: IncomingMessage, file: SiteFile, caching: string): Reply {
    const own = ['Cache-Control', caching, 'ETag', file.tag, 'Vary', 'Accept-Encoding'];
    if (isKnown(headers['if-none-match'], file.tag)) return empty(304, own);
    const encoding = file.encoding ? ['Content-Encoding', file.encoding] : [];
    // Files of the user may need more than this policy allows.
    return bytes(file.type, file.bytes, [...own, ...encoding, ...(this.options.dir === undefined ? PROTECTION : [])]);
  }

  /** The start page with the settings of this agent. */
  private async index(): Promise<SiteFile | undefined> {
    const page = await readFile(join(this.folder, 'index.html'), 'utf8').catch(() => undefined);
    if (page === undefined) return undefined;
    const scripts = this.options.metricsProviderFiles?.length
      ? `<script src="${PROVIDERS}" defer></script></head>`
      : '</head>';
    const filled = page
      .replace('<base href="/ui/"', () => `<base href="${escapeHtml(this.contentPath)}"`)
      .replace(
        'name="settings" content="{}"',
        () => `name="settings" content="${escapeHtml(JSON.stringify(this.settings))}"`,
      )
      .replace('</head>', () => scripts);
    return { bytes: Buffer.from(filled), type: 'text/html; charset=utf-8', tag: tagOf(filled) };
  }

  private async providers(): Promise<Reply> {
    const files = this.options.metricsProviderFiles ?? [];
    if (files.length === 0) return text(404, 'No provider JS files configured');
    try {
      const parts = await Promise.all(
        files.map(async (file) => `// ${basename(file)}\n\n${await readFile(file, 'utf8')}\n\n`),
      );
      return bytes('application/javascript', parts.join(''), ['Cache-Control', 'no-cache']);
    } catch (error) {
      this.logger.error('cannot read ui_config.metrics_provider_files', { error: messageOf(error) });
      return text(500, 'Internal Server Error');
    }
  }
}

/** RFC 9110, 13.1.2: whether the tag is weak does not matter. Proxies that compress make it so. */
const isKnown = (known = '', tag: string): boolean =>
  known.split(',').some((one) => ['*', tag].includes(one.trim().replace(/^W\//, '')));
