import { namespaceProblem, tokenNamespace, withoutMapping } from './token-namespace';

const Config = {
  Host: 'h',
  MapNamespaces: true,
  ConsulNamespacePrefix: 'k8s-',
  ConsulNamespaceOverrides: { web: 'shop', system: '' },
};
const namespaceOf = (source: string, method: object) =>
  tokenNamespace(method as never, { selectable: {}, variables: new Map([['serviceaccount.namespace', source]]) }, {
    fields: {},
  } as never);

test('the namespace of a service account is mapped with a prefix or an override', () => {
  expect(['api', 'web', 'system', 'constructor'].map((source) => namespaceOf(source, { Config }))).toEqual([
    'k8s-api',
    'shop',
    'default',
    'k8s-constructor',
  ]);
  expect(namespaceOf('api', { Config: { ...Config, MapNamespaces: false } })).toBe('default');
  const spelled = ['true', 'false'].map((MapNamespaces) =>
    namespaceOf('api', { Config: { ...Config, MapNamespaces } }),
  );
  expect(spelled).toEqual(['k8s-api', 'default']);
  expect(withoutMapping(Config)).toEqual({ Host: 'h' });
});

test.each([
  [{ Config, Namespace: 'team' }, 'only in the default namespace'],
  [{ Config: { ConsulNamespacePrefix: 'k8s_' } }, 'cannot begin a namespace'],
  [{ Config: { ConsulNamespaceOverrides: { a: '*' } } }, 'ConsulNamespaceOverrides: "*"'],
  [{ NamespaceRules: [{ Selector: '', BindNamespace: '${typo}' }] }, 'unknown variable'],
  [{ NamespaceRules: [{ Selector: 'a ==', BindNamespace: 'a' }] }, 'Selector is invalid'],
])('%j is refused', (method, problem) => {
  expect(namespaceProblem(method as never, [])).toContain(problem);
});
