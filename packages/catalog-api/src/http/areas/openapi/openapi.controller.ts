import { Controller } from '@nestjs/common';
import type { Reply } from '../../reply';
import { Serves } from '../../route';
import type { OpenApiFiles } from './openapi-files';

/** The page has no scripts and loads nothing but its style. */
const PAGE_POLICY = ['Content-Security-Policy', "default-src 'none'; style-src 'self'"];

/** The description of this API, for tools and as a page. */
@Controller()
export class OpenApiController {
  private made: OpenApiFiles | undefined;

  @Serves('GET /v1/openapi.json')
  document(): Reply {
    return this.reply('json', ['Content-Type', 'application/json']);
  }

  @Serves('GET /v1/openapi')
  page(): Reply {
    return this.reply('html', ['Content-Type', 'text/html; charset=utf-8', ...PAGE_POLICY]);
  }

  @Serves('GET /v1/openapi.css')
  style(): Reply {
    return this.reply('css', ['Content-Type', 'text/css; charset=utf-8']);
  }

  private reply(file: keyof OpenApiFiles, headers: readonly string[]): Reply {
    return { status: 200, headers, body: { kind: 'shared', bytes: this.files[file] } };
  }

  /** Loaded and made on the first request, which most agents never get. */
  private get files(): OpenApiFiles {
    const load = () => require('./openapi-files') as typeof import('./openapi-files');
    return (this.made ??= load().openApiFiles());
  }
}
