import type { Listing } from '../transport/transport';
import { parseJson } from './json';

/** A complete answer of a server. */
export class Answer {
  constructor(
    readonly status: number,
    readonly headers: Headers,
    readonly body: Uint8Array,
  ) {}

  get text(): string {
    return new TextDecoder().decode(this.body);
  }

  json<T>(): T {
    return parseJson(this.text) as T;
  }

  /** Returns the rows of the body with what the headers say about ACLs. */
  listing<Row>(rows: Row[]): Listing<Row> {
    const isFiltered = this.headers.get('x-consul-results-filtered-by-acls') === 'true';
    return { rows, isFiltered, missingPermission: this.headers.get('x-tribune-missing-permission') ?? undefined };
  }

  /** The revision of what was read, with which a blocking query waits for the next one. */
  get index(): string | undefined {
    return this.headers.get('x-consul-index') ?? undefined;
  }
}
