import { Controller, Inject } from '@nestjs/common';
import { parseGoBool } from '@tribune/http-api';
import { certificateRootOf } from '@tribune/mesh';
import { badRequest, serverError } from '@tribune/platform/http-error';
import type { Clock } from '@tribune/platform';
import { CERTIFICATE_ROOT } from '@tribune/model';
import { entries, type EntryRow, type ReadTables } from '@tribune/state-store';
import type { Content, Evaluated } from '../../answers/content';
import { PUBLIC } from '../../../core/calls/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS, CLOCK } from '../../../wiring/tokens';
import { rootsJson } from './certificate-roots.json';
import { connectDisabled } from './connect-disabled';

const TOPICS = [{ kind: 'entries', of: CERTIFICATE_ROOT }] as const;
const HOUR_MS = 3_600_000;
/** RFC 8555. */
const PEM: readonly string[] = ['Content-Type', 'application/pem-certificate-chain'];

/** The certificates that services of the mesh trust. */
@Controller()
export class CertificateRootsController {
  constructor(
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  @Serves('GET /v1/connect/ca/roots')
  roots(call: Call): Answering | Promise<Answering> {
    return isPem(call) ? this.serve(call, pemContent, { family: 'plain' }) : this.serveJson(call);
  }

  /** Agents keep the roots in their cache at all times. */
  @Serves('GET /v1/agent/connect/ca/roots')
  agentRoots(call: Call): Answering | Promise<Answering> {
    return this.serveJson(call, { cacheable: true, alwaysCached: true });
  }

  /** Answers tell the remaining days as of the begun hour, so that those of the same hour are shared. */
  private serveJson(call: Call, spec: Partial<ReadSpec> = {}): Answering | Promise<Answering> {
    const hour = Math.floor(this.clock.wallMs() / HOUR_MS);
    const content = (rows: readonly EntryRow[]): Content => ({ kind: 'json', value: rootsJson(rows, hour * HOUR_MS) });
    return this.serve(call, content, { variant: String(hour), ...spec });
  }

  private serve(
    call: Call,
    contentOf: (rows: readonly EntryRow[]) => Content,
    spec: Partial<ReadSpec> = {},
  ): Answering | Promise<Answering> {
    return this.reads.serve(call, {
      topics: TOPICS,
      access: PUBLIC,
      acceptsAnyToken: true,
      family: 'session',
      evaluate: (tables) => this.evaluate(tables, contentOf),
      ...spec,
    });
  }

  private evaluate(tables: ReadTables, contentOf: (rows: readonly EntryRow[]) => Content): Evaluated {
    const { server, connect } = this.options;
    const { index, watch, value } = entries(tables, CERTIFICATE_ROOT);
    // The configuration of the servers applies, not that of a client agent.
    if (!connect && (server || value.length === 0)) throw connectDisabled();
    if (value.length === 0) throw serverError('CA has not finished initializing');
    return { index, watch, content: contentOf(value) };
  }
}

const pemContent = (rows: readonly EntryRow[]): Content => ({
  kind: 'raw',
  headers: PEM,
  bytes: Buffer.from(rows.map(pemOf).join('')),
});

function pemOf(row: EntryRow): string {
  const { certificate, intermediates = [] } = certificateRootOf(row);
  return [certificate, ...intermediates].join('');
}

function isPem({ query }: Call): boolean {
  const given = query.get('pem');
  const isWanted = given === '' ? false : parseGoBool(given);
  if (isWanted === undefined) throw badRequest("The 'pem' query parameter must be a boolean value");
  return isWanted;
}
