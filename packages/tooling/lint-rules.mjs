// Lint rules that the linter does not include. oxlint.json says where they apply.

const reportOn = (selectors, message) => ({
  create: (context) =>
    Object.fromEntries(selectors.map((selector) => [selector, (node) => context.report({ node, message })])),
});

const ifAsync = (message) => ({
  create: (context) => {
    const check = (node) => node.async && context.report({ node, message });
    return {
      FunctionDeclaration: check,
      FunctionExpression: check,
      ArrowFunctionExpression: check,
      AwaitExpression: (node) => context.report({ node, message }),
    };
  },
});

/** Imports of every form: `import`, `export … from`, `import()` and `require()`. */
const withoutImportsOf = (forbidden, message) => ({
  create: (context) => {
    const check = (node, source) =>
      typeof source?.value === 'string' && forbidden.test(source.value) && context.report({ node, message });
    return {
      ImportDeclaration: (node) => check(node, node.source),
      ExportNamedDeclaration: (node) => check(node, node.source),
      ImportExpression: (node) => check(node, node.source),
      CallExpression: (node) => node.callee.name === 'require' && check(node, node.arguments[0]),
    };
  },
});

/** Of `node:http` and `node:https`. */
const withoutImportOf = (name, message) => ({
  create: (context) => ({
    ImportDeclaration: (node) =>
      /^node:https?$/.test(node.source.value) &&
      node.specifiers.some(({ imported }) => imported?.name === name) &&
      context.report({ node, message }),
  }),
});

/** Packages and folders that are built on consensus, or that its server needs. */
const ABOVE_CONSENSUS =
  /^@tribune\/(?!platform(\/|$)|protocol$|testkit$)|\/(leader-duties|server)\/|^\.\.(\/(index|main)?)?$/;

/** What puts the parts of `catalog-api` together. */
const WIRING = ['(app.module|core.module|catalog-api|collaborators|index|main)$'];

/** Files and folders of `catalog-api` on a higher floor. */
const above = (...paths) => new RegExp(`^(\\.\\./)+(${[...paths, ...WIRING].join('|')})`);

export default {
  meta: { name: 'tribune' },
  rules: {
    'named-exports': reportOn(['ExportAllDeclaration'], 'Use named exports.'),
    'consensus-alone': withoutImportsOf(
      ABOVE_CONSENSUS,
      'Consensus does not know the state store or the server around it.',
    ),
    'areas-floor': withoutImportsOf(above(), 'An area does not know what puts the areas together.'),
    'http-floor': withoutImportsOf(above('areas/'), 'What answers and waits does not know the areas.'),
    'watch-floor': withoutImportsOf(above('areas/', 'http/'), 'What follows the state does not know who asks for it.'),
    'requests-with-length': withoutImportOf('request', 'Use sendRequest of @tribune/platform/http.'),
    synchronous: ifAsync('A core must be synchronous.'),
  },
};
