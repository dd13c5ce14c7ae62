import { schema, type JsonSchema } from '@tribune/http-api';
import type { Kind } from '../kind';
import { KIND_NAMES, kindNamed } from '../kinds';

/** The JSON of configuration entries, for the OpenAPI document. Requests can also spell the names in snake case. */
export const entrySchema = (): JsonSchema => ({
  oneOf: KIND_NAMES.map((name) => kindSchema(kindNamed(name)!)),
  discriminator: { propertyName: 'Kind' },
});

/** `Kind` tells them apart. The last three members are those of stored entries. */
function kindSchema({ kind, type }: Kind): JsonSchema {
  const { Kind: _, ...properties } = type.schema().properties ?? {};
  const stored = { Hash: schema.uint64, CreateIndex: schema.integer, ModifyIndex: schema.integer };
  return schema.titled(
    kind,
    schema.object({ Kind: schema.oneOf(kind) }, { Name: schema.string, ...properties, ...stored }),
  );
}
