/** A topic is one section of the configuration reference. */
export interface Topic {
  readonly title: string;
  /**
   * The meaning of each key, in Markdown. `*` stands for any one part of a key. A key below an object that the schema does not
   * describe, such as `kv_replication.source`, gets a row without a type.
   */
  readonly meanings: Readonly<Record<string, string>>;
}
