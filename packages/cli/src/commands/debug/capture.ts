import { createWriteStream } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { unexpectedStatus } from '@tribune/agent-client/failure';
import type { HttpClient, HttpRequest } from '@tribune/agent-client/http-client';
import { addressOf } from '@tribune/http-api/address';
import { messageOf } from '@tribune/platform/coded-error';
import { parseJson, printJson, type Json } from '../../json/exact-json';
import { DEFAULT_PORTS, isOpen } from '../../network/open-ports';
import { readAll } from '../../terminal/read-argument';
import { peersTable } from '../operator/raft';

/** Writes what an agent tells about itself into the files of a debug archive. */
export class Capture {
  constructor(
    private readonly client: HttpClient,
    private readonly folder: string,
  ) {}

  async json(name: string, value: unknown): Promise<void> {
    await writeFile(join(this.folder, name), printJson(value as Json, '\t'));
  }

  /** The answer of an endpoint, as JSON. */
  async answer(name: string, request: HttpRequest): Promise<void> {
    await this.json(name, parseJson((await this.client.request(request)).body.toString()));
  }

  /** Whether the default ports of the machine are open. */
  async ports(): Promise<void> {
    const states = await Promise.all(
      DEFAULT_PORTS.map(async (port) => ({ port, open: await isOpen('localhost', port) })),
    );
    const those = (wanted: boolean): readonly string[] | null => {
      const found = states.filter(({ open }) => open === wanted).map(({ port }) => port);
      return found.length > 0 ? found : null;
    };
    await this.json('ports.json', { Open: those(true), Closed: those(false) });
  }

  /** A table, in spite of its name. */
  async raftPeers(): Promise<void> {
    await writeFile(join(this.folder, 'listpeers.json'), await peersTable(this.client));
  }

  /** Profiles of one moment, in a folder with its time. */
  async moment(at: Date): Promise<void> {
    const name = `${at.toISOString().slice(0, 19).replaceAll(':', '-')}Z`;
    await mkdir(join(this.folder, name), { recursive: true });
    await Promise.all([
      this.download(
        `${name}/heap.prof`,
        addressOf('GET /debug/pprof/{profile}', { profile: 'heap' }),
        'failed to collect heap profile',
      ),
      this.download(
        `${name}/goroutine.prof`,
        addressOf('GET /debug/pprof/{profile}', { profile: 'goroutine' }),
        'failed to collect goroutine profile',
      ),
    ]);
  }

  /** Saves an answer while it arrives. An answer that `signal` ends is complete. */
  async download(name: string, request: HttpRequest, context: string): Promise<void> {
    try {
      const answer = await this.client.stream(request);
      if (answer.statusCode !== 200) throw unexpectedStatus(answer.statusCode ?? 0, (await readAll(answer)).toString());
      await pipeline(answer, createWriteStream(join(this.folder, name)));
    } catch (error) {
      if (request.signal?.aborted) return;
      throw new Error(`${context}: ${messageOf(error)}`);
    }
  }
}
