import { Controller, Inject } from '@nestjs/common';
import { toRead, may } from '@tribune/acl';
import type { Clock } from '@tribune/platform';
import { badRequest, notFound, serverError } from '@tribune/platform/http-error';
import { RequestTokens } from '../../request-tokens';
import type { Call } from '../../call';
import { bytes, empty, text, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CLOCK, OPTIONS } from '../../../wiring/tokens';
import type { ProcessProfiler } from './profiler';

/** Seconds. Go's server refuses longer profiles, too. */
const SECONDS_MAX = 900;
const DEFAULT_SECONDS: Readonly<Record<string, number>> = { profile: 30, trace: 1 };

/** Profiles of this process, where Consul has those of Go (`enable_debug`). */
@Controller()
export class DebugController {
  private loaded: ProcessProfiler | undefined;
  private isRecording = false;
  /** V8 can take one at once, so requests at the same time share it. */
  private heap: Promise<Buffer> | undefined;

  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(CLOCK) private readonly clock: Clock,
    private readonly tokens: RequestTokens,
  ) {}

  /** Loaded on first use, so that all agents start without it. */
  private get profiler(): ProcessProfiler {
    const load = (): typeof import('./profiler') => require('./profiler') as typeof import('./profiler');
    return (this.loaded ??= new (load().ProcessProfiler)(this.clock));
  }

  @Serves('GET /debug/pprof/{profile}')
  async get(call: Call): Promise<Reply> {
    const refusal = await this.refusal(call);
    if (refusal) return refusal;
    const { tail: name } = call;
    const recorded = (until: (signal: AbortSignal) => Promise<Buffer>): Promise<Buffer> =>
      call.wait({ requires: toRead.operator(), isFiltered: false, until });
    switch (name) {
      case '':
        return text(200, 'profile\nheap\ngoroutine\ntrace\ncmdline\n');
      case 'cmdline':
        return text(200, process.argv.join('\0'));
      case 'goroutine':
        return file(name, this.profiler.resources());
      case 'heap':
        return file(
          name,
          await recorded(() => (this.heap ??= this.profiler.heap().finally(() => (this.heap = undefined)))),
        );
      case 'profile':
        return this.record(name, () => recorded((signal) => this.profiler.cpu(secondsOf(call), signal)));
      case 'trace':
        return file(name, await recorded((signal) => this.profiler.trace(secondsOf(call), signal)));
      default:
        throw notFound('Unknown profile');
    }
  }

  /** As in Consul, `enable_debug` is for agents without access control; with it, operators may always. */
  private async refusal({ caller }: Call): Promise<Reply | undefined> {
    if (!this.tokens.access.isEnabled) return this.options.enableDebug ? undefined : empty(404);
    const { authorizer } = await caller.grant();
    return may(authorizer, toRead.operator()) ? undefined : text(403, '');
  }

  /** A profile costs time: one at once. */
  private async record(name: string, make: () => Promise<Buffer>): Promise<Reply> {
    if (this.isRecording) throw serverError('Could not enable CPU profiling: cpu profiling already in use');
    this.isRecording = true;
    try {
      return file(name, await make());
    } finally {
      this.isRecording = false;
    }
  }
}

function secondsOf({ query, tail }: Call): number {
  const given = query.get('seconds');
  const seconds = /^\d{1,6}$/.test(given) ? Number(given) : 0;
  if (seconds > SECONDS_MAX) throw badRequest("profile duration exceeds server's WriteTimeout");
  return seconds || DEFAULT_SECONDS[tail]!;
}

const file = (name: string, content: Buffer): Reply =>
  bytes('application/octet-stream', content, ['Content-Disposition', `attachment; filename="${name}"`]);
