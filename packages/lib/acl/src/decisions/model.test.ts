import { seededRandom } from '@tribune/platform';
import type { Authorizer, Permission, Requirement, Resource } from '../authorizer';
import type { Access, Rule } from '../rules/rule';
import { createAuthorizer } from './create-authorizer';
import type { Policy } from './rule-table';

/** The documented rules, as plainly as possible: slow, and without a line in common with the authorizer. */
class Model {
  private readonly rules: readonly Pick<Rule, 'isPrefix' | 'name' | 'access'>[];

  constructor(
    all: readonly Rule[],
    private readonly resource: Resource,
    private readonly isAllowedByDefault: boolean,
  ) {
    const follows = (resource === 'mesh' || resource === 'peering') && !all.some((rule) => rule.resource === resource);
    const source = resource === 'intention' ? 'service' : follows ? 'operator' : resource;
    const rules = all.filter((rule) => rule.resource === source);
    this.rules = rules.map((rule) => {
      const same = rules.filter(({ isPrefix, name }) => isPrefix === rule.isPrefix && name === rule.name);
      return {
        ...rule,
        access: resource === 'intention' ? intentions(same) : strongest(same.map(({ access }) => access)),
      };
    });
  }

  allows(permission: Permission, name: string): boolean {
    if (this.resource === 'intention' && name === '*') {
      return permission === 'read' ? this.allowsAny(permission) : this.allowsAll(permission);
    }
    const exact = this.rules.find((rule) => !rule.isPrefix && rule.name === name);
    return this.decide(exact ?? this.longestPrefix(name), permission);
  }

  allowsAll(permission: Permission): boolean {
    const refusal = this.rules.find(({ access }) => !includes(access, permission));
    return this.decide(refusal ?? this.everything, permission);
  }

  allowsAny(permission: Permission): boolean {
    const grant = this.rules.find(({ access }) => includes(access, permission));
    return this.decide(grant ?? this.everything, permission);
  }

  allowsTree(prefix: string, permission: Permission): boolean {
    const below = this.rules.filter(({ name }) => name.startsWith(prefix));
    const isAllowed = this.decide(this.longestPrefix(prefix), permission);
    return isAllowed && below.every(({ access }) => includes(access, permission));
  }

  private longestPrefix(name: string): Pick<Rule, 'access'> | undefined {
    const prefixes = this.rules.filter((rule) => rule.isPrefix && name.startsWith(rule.name));
    return prefixes.sort((a, b) => b.name.length - a.name.length)[0];
  }

  private get everything(): Pick<Rule, 'access'> | undefined {
    return this.rules.find(({ isPrefix, name }) => isPrefix && name === '');
  }

  private decide(rule: Pick<Rule, 'access'> | undefined, permission: Permission): boolean {
    return rule ? includes(rule.access, permission) : this.isAllowedByDefault && this.resource !== 'acl';
  }
}

const strongest = (given: readonly Access[]): Access =>
  (['deny', 'write', 'list', 'read'] as const).find((access) => given.includes(access))!;

function intentions(same: readonly Rule[]): Access {
  const stated = same.flatMap((rule) => rule.intentions ?? []);
  if (stated.length > 0) return strongest(stated);
  return strongest(same.map(({ access }) => access)) === 'deny' ? 'deny' : 'read';
}

const includes = (access: Access, permission: Permission): boolean =>
  ({ deny: '', read: 'read', list: 'read list', write: 'read list write' })[access].split(' ').includes(permission);

const random = seededRandom(12);
const pick = <T>(values: readonly T[]): T => values[random.integer(values.length)]!;

const RESOURCES = ['agent', 'event', 'key', 'node', 'query', 'service', 'session'] as const;
const UNNAMED = ['acl', 'keyring', 'mesh', 'operator', 'peering'] as const;
const TREES = ['read', 'write'] as const;
const NAMES = ['', 'a', 'ab', 'abc', 'abd', 'b', 'b/c', '*'];

function randomRule(): Rule {
  if (random.next() < 0.2)
    return { resource: pick(UNNAMED), isPrefix: true, name: '', access: pick(['read', 'write', 'deny']) };
  const resource = pick(RESOURCES);
  const access = pick<Access>(resource === 'key' ? ['read', 'list', 'write', 'deny'] : ['read', 'write', 'deny']);
  const rule: Rule = { resource, isPrefix: random.next() < 0.6, name: pick(NAMES), access };
  return resource === 'service' && random.next() < 0.4
    ? { ...rule, intentions: pick(['read', 'write', 'deny']) }
    : rule;
}

interface PolicySet {
  readonly policies: readonly Policy[];
  readonly defaultPolicy: 'allow' | 'deny';
}

/** Long policies have tables of their own. They seldom deny, because that would decide about nearly every name. */
function randomSet(): PolicySet {
  const hasLong = random.next() < 0.1;
  const isKept = ({ access }: Rule): boolean => !hasLong || access !== 'deny' || random.next() < 0.02;
  const policies = Array.from({ length: 1 + random.integer(hasLong ? 8 : 3) }, (_, n) => ({
    id: `${n}`,
    name: `policy-${n}`,
    rules: Array.from({ length: random.integer(hasLong ? pick([15, 500, 500]) : 15) }, randomRule).filter(isKept),
  }));
  return { policies, defaultPolicy: pick(['allow', 'deny']) };
}

function randomRequirement(): Requirement {
  const resource = pick<Resource>([...RESOURCES, ...UNNAMED, 'intention']);
  const permission = pick<Permission>(resource === 'key' ? ['read', 'list', 'write'] : ['read', 'write']);
  return { resource, permission, name: pick([...NAMES, 'abcd', 'c', 'b/']) };
}

function modelOf({ policies, defaultPolicy }: PolicySet): (requirement: Requirement) => readonly boolean[] {
  const rules = policies.flatMap((policy) => policy.rules);
  const models = new Map<Resource, Model>();
  return ({ resource, permission, name }) => {
    const model = models.get(resource) ?? new Model(rules, resource, defaultPolicy === 'allow');
    models.set(resource, model);
    const one = model.allows(permission, name);
    const more = [model.allowsAll(permission), model.allowsAny(permission)];
    return [one, one, ...more, ...(resource === 'key' ? TREES.map((one) => model.allowsTree(name, one)) : [])];
  };
}

function decisionsOf(authorizer: Authorizer, requirement: Requirement): readonly boolean[] {
  const { resource, permission, name } = requirement;
  const one = [authorizer.allows(resource, permission, name), authorizer.explain(requirement).isAllowed];
  const more = [authorizer.allowsAll(resource, permission), authorizer.allowsAny(resource, permission)];
  return [...one, ...more, ...(resource === 'key' ? TREES.map((one) => authorizer.allowsKeyTree(name, one)) : [])];
}

test('100,000 random decisions equal those of the model', () => {
  let allowed = 0;
  for (let n = 0; n < 2000; n++) {
    const set = randomSet();
    const authorizer = createAuthorizer(set.policies, { ...set, enableKeyListPolicy: true });
    const model = modelOf(set);
    for (let request = 0; request < 50; request++) {
      const requirement = randomRequirement();
      const [decided, expected] = [decisionsOf(authorizer, requirement), model(requirement)];
      if (String(decided) !== String(expected))
        throw new Error(JSON.stringify({ set, requirement, decided, expected }));
      if (decided[0]) allowed += 1;
    }
  }
  // The requests are neither all allowed nor all refused.
  expect(Math.abs(allowed - 50_000)).toBeLessThan(20_000);
});
