import type { Type } from './type';

export interface Member {
  readonly name: string;
  /** Its name in the record that is read. */
  readonly field: string;
  readonly type: Type<unknown>;
}

export interface Spellings {
  /** Other names of members. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Members are also known as `local_service_port`. */
  readonly hasSnakeCase?: boolean;
  /** Names that are known and mean nothing. */
  readonly ignored?: readonly string[];
}

type ByName = ReadonlyMap<string, Member | 'ignored'>;

/** The members of a record, found by their names as clients write them. */
export class Members {
  private byLowerCase: ByName | undefined;
  private byWords: ByName | undefined;

  constructor(
    readonly all: readonly Member[],
    private readonly spellings: Spellings,
  ) {}

  /** The case of letters does not matter. A member by another name is called so in error texts. */
  inJson(key: string): Member | 'ignored' | undefined {
    this.byLowerCase ??= this.named(
      (name) => name.toLowerCase(),
      (member, alias) => ({ ...member, name: alias }),
    );
    return this.byLowerCase.get(key.toLowerCase());
  }

  /** Underscores do not matter, either: `DefaultSubset` and `default_subset` are the same member. */
  inWords(key: string): Member | 'ignored' | undefined {
    this.byWords ??= this.named(withoutUnderscores, (member) => member);
    return this.byWords.get(withoutUnderscores(key));
  }

  private named(spell: (name: string) => string, by: (member: Member, alias: string) => Member): ByName {
    const { aliases = {}, hasSnakeCase = false, ignored = [] } = this.spellings;
    const byName = new Map(this.all.map((member) => [member.name, member]));
    const others = [
      ...(hasSnakeCase ? this.all.map((member) => [snakeCase(member.name), member] as const) : []),
      ...Object.entries(aliases).map(([alias, name]) => [alias, byName.get(name)!] as const),
    ];
    return new Map<string, Member | 'ignored'>([
      ...ignored.map((name) => [spell(name), 'ignored'] as const),
      ...others.map(([alias, member]) => [spell(alias), by(member, alias)] as const),
      ...this.all.map((member) => [spell(member.name), member] as const),
    ]);
  }
}

const withoutUnderscores = (name: string): string => name.replaceAll('_', '').toLowerCase();

const snakeCase = (name: string): string =>
  name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/([A-Z]+)([A-Z][a-z])/g, '$1_$2')
    .toLowerCase();
