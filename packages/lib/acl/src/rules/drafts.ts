import type { HclItem, HclNode } from '@tribune/formats/hcl';
import { groupBy } from './group-by';
import { unreadableAt } from './rules-error';
import { STANZAS, type Draft, type Stanza, type Word } from './stanzas';

/** The rules as written, in the order of the stanzas. Throws RulesError where the text has another shape than rules. */
export function draftsOf(text: string, items: readonly HclItem[], stanzas = STANZAS): readonly Draft[] {
  const byKey = groupBy(items, keyOf);
  const reader = new DraftReader(text);
  return stanzas.flatMap((stanza) => {
    const found = byKey.get(stanza.key) ?? [];
    return (stanza.isUnnamed ? found.slice(-1) : found).flatMap((item) => reader.read(stanza, item));
  });
}

/** As in hashicorp/hcl, case does not matter. */
export const keyOf = ({ keys }: HclItem): string => keys[0]!.text.toLowerCase();

class DraftReader {
  constructor(private readonly text: string) {}

  read(stanza: Stanza, item: HclItem): readonly Draft[] {
    const [{ text: key, at }, label] = item.keys as [HclItem['keys'][0], HclItem['keys'][0]?];
    if (stanza.isUnnamed) {
      if (label) throw this.fail(at, `${key} has no names`);
      return [{ stanza, name: '', policy: this.wordOf(key, item.value), intentions: { text: '', at } }];
    }
    if (!label) return this.named(stanza, key, item.value);
    return [this.draft(stanza, label, item.keys.length > 2 ? [] : this.bodyOf(key, item.value))];
  }

  /** `key { "a" { … } "b" { … } }`, and in JSON also a list of such objects. */
  private named(stanza: Stanza, key: string, value: HclNode): readonly Draft[] {
    if (value.kind === 'list') return value.elements.flatMap((element) => this.named(stanza, key, element));
    return this.bodyOf(key, value).flatMap((item) => this.inner(stanza, item));
  }

  private inner(stanza: Stanza, item: HclItem): readonly Draft[] {
    const name = item.keys[0]!;
    // As in Consul, `key { policy = "read" }` is a rule for the key "policy".
    if (item.value.kind === 'literal') return [this.draft(stanza, name, [item])];
    const bodies = item.value.kind === 'list' ? item.value.elements : [item.value];
    return bodies.map((body) => this.draft(stanza, name, item.keys.length > 1 ? [] : this.bodyOf(name.text, body)));
  }

  private draft(stanza: Stanza, { text: name, at }: HclItem['keys'][0], body: readonly HclItem[]): Draft {
    const field = (key: string): Word => this.field(body, key) ?? { text: '', at };
    const intentions = stanza.resource === 'service' ? field('intentions') : { text: '', at };
    return { stanza, name, policy: field('policy'), intentions };
  }

  private field(body: readonly HclItem[], key: string): Word | undefined {
    const item = body.findLast((candidate) => keyOf(candidate) === key);
    return item && this.wordOf(key, item.value);
  }

  private wordOf(key: string, value: HclNode): Word {
    if (value.kind === 'literal' && typeof value.value !== 'boolean')
      return { text: String(value.value), at: value.at };
    throw this.fail(value.at, `${key} must be a string`);
  }

  private bodyOf(key: string, value: HclNode): readonly HclItem[] {
    if (value.kind === 'object') return value.items;
    throw this.fail(value.at, `${key} must be a block: ${key} "name" { policy = "read" }`);
  }

  private fail(at: number, problem: string): Error {
    return unreadableAt(this.text, at, problem);
  }
}
