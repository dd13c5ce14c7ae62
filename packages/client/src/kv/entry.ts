import { TribuneError } from '../errors';
import { type StandardSchema, validated } from '../standard-schema';

/** Bytes and texts are stored as they are, everything else as JSON. */
export type Value = Uint8Array | string | number | boolean | null | object;

/** A key with its value. */
export class Entry {
  readonly bytes: Uint8Array;

  constructor(
    readonly key: string,
    bytes: Uint8Array,
    /** A number of the application's own, with 64 bits. */
    readonly flags: bigint,
    /** The session that has locked the key. */
    readonly session: string | undefined,
    readonly createIndex: number,
    /** Grows with each change. As `cas`, it makes a change conditional on this version. */
    readonly modifyIndex: number,
  ) {
    // It is no Buffer, because those compare equal only to Buffers.
    this.bytes = new Uint8Array(bytes);
  }

  get text(): string {
    return new TextDecoder().decode(this.bytes);
  }

  json<T = unknown>(): T {
    try {
      return JSON.parse(this.text) as T;
    } catch (cause) {
      throw new TribuneError('INVALID', `The value of ${this.key} is not JSON`, undefined, { cause });
    }
  }

  /** Objects and lists are written as JSON. Everything else is text, so that a password of digits does not become a number. */
  get data(): unknown {
    return /^\s*[{[]/.test(this.text) ? this.json() : this.text;
  }

  /** `data` as a schema of Zod, Valibot or another library with Standard Schema returns it. */
  async parse<T>(schema: StandardSchema<T>): Promise<T> {
    return validated(schema, this.data, `value of ${this.key}`);
  }
}

export const bytesOf = (value: Value): Uint8Array => {
  if (value instanceof Uint8Array) return value;
  return Buffer.from(typeof value === 'string' ? value : JSON.stringify(value));
};
