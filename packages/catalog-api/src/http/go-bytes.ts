import { Problem, scalar, schema, type Type } from '@tribune/http-api';

/** `[]byte`: base64 text. As in Consul, an empty one is printed as null. */
export const goBytes: Type<Uint8Array | null, string | null> = {
  ...scalar<Uint8Array | null, string | null>('[]uint8', null, {
    schema: schema.nullable(schema.bytes),
    exact(given) {
      if (typeof given !== 'string') return undefined;
      const bytes = Buffer.from(given, 'base64');
      // Node skips what it cannot read. Text that it writes in the same way needs no closer look.
      if (bytes.toString('base64') === given) return bytes;
      const text = given.replace(/[\r\n]/g, '');
      const broken = brokenBase64(text);
      return broken === undefined
        ? Buffer.from(text, 'base64')
        : new Problem(`illegal base64 data at input byte ${broken}`);
    },
  }),
  print: (value) => (value === null || value.length === 0 ? null : base64(value)),
};

function base64(value: Uint8Array): string {
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64');
}

function brokenBase64(text: string): number | undefined {
  const body = text.replace(/={1,2}$/, '');
  const wrong = body.search(/[^A-Za-z0-9+/]/);
  if (wrong >= 0) return wrong;
  return text.length % 4 === 0 ? undefined : text.length - (text.length % 4);
}
