import type { JsonSchema, RecordName } from '@tribune/http-api';
import { assert } from '@tribune/platform';

/** What records look like whose tables are in other packages. */
export type Records = Readonly<Record<RecordName, () => JsonSchema>>;

type Schemas = Record<string, JsonSchema>;

/** The schemas with a title, which stand once in the document. Everywhere else there are references to them. */
export class Components {
  readonly schemas: Schemas = {};

  constructor(private readonly records: Records) {}

  /** The schema, or a reference to it. */
  refer(given: JsonSchema): JsonSchema {
    const { record, ...own } = given;
    const schema = record ? { ...this.records[record](), ...own } : given;
    const { title } = schema;
    const whole = this.withParts(schema);
    if (title === undefined) return whole;
    const known = (this.schemas[title] ??= whole);
    assert(JSON.stringify(known) === JSON.stringify(whole), `one schema has the title ${title}`);
    return { $ref: `#/components/schemas/${title}` };
  }

  private withParts(schema: JsonSchema): JsonSchema {
    const { properties, additionalProperties, items, anyOf, oneOf } = schema;
    const all = (parts: readonly JsonSchema[]): JsonSchema[] => parts.map((part) => this.refer(part));
    return {
      ...schema,
      ...(properties && { properties: this.members(properties) }),
      ...(additionalProperties && { additionalProperties: this.refer(additionalProperties) }),
      ...(items && { items: this.refer(items) }),
      ...(anyOf && { anyOf: all(anyOf) }),
      ...(oneOf && { oneOf: all(oneOf) }),
    };
  }

  private members(properties: Readonly<Schemas>): Schemas {
    return Object.fromEntries(Object.entries(properties).map(([name, one]) => [name, this.refer(one)]));
  }
}
