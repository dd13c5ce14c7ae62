// Lint rules that the linter does not include. The root's .oxlintrc.json says where they apply.
import { dirname, relative, resolve, sep } from 'node:path';
import { COMPONENTS, LAYERS, PACKAGE_LAYERS, SIBLINGS } from './layers.mjs';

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
      TSImportType: (node) => check(node, node.source),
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

/** The top-level folder of `src` that a path is in, or the name of a file directly in `src`. */
const topOf = (source, path) =>
  relative(source, path)
    .split(sep)[0]
    .replace(/\.tsx?$/, '') || 'index';

/** It matches the `src` and the name of a package of the product. */
const IN_PRODUCT = /^(.*\/packages\/(?:lib\/)?([^/]+)\/src)\//;

/** A package imports only from its own layer and those below it, and a component no other component. */
const packageLayers = {
  create: (context) => {
    const [, , name] = IN_PRODUCT.exec(context.filename) ?? [];
    const layerOf = (one) => PACKAGE_LAYERS.findIndex((layer) => layer.includes(one));
    if (!name) return {};
    if (layerOf(name) < 0)
      return { Program: (node) => context.report({ node, message: `Give ${name} a layer in tooling/layers.mjs.` }) };
    const test = (path) => {
      const [, other = name] = /^(?:@tribune\/|(?:\.\.\/)+(?:lib\/|dev\/)?(?=[^/]+\/src\b))([^/]+)/.exec(path) ?? [];
      return (
        layerOf(other) < layerOf(name) || (other !== name && [name, other].every((one) => COMPONENTS.includes(one)))
      );
    };
    const message = `${name} must not import a higher layer, another component or a package of dev/: see tooling/layers.mjs.`;
    return withoutImportsOf({ test }, message).create(context);
  },
};

/** A folder imports only from its own layer and those below it. Files directly in `src` are above all layers. */
const layers = {
  create: (context) => {
    const [, source, name] = IN_PRODUCT.exec(context.filename) ?? [];
    const folders = LAYERS[name];
    if (!folders) return {};
    const layerAt = (folder) => folders.findIndex((layer) => layer.includes(folder));
    const layerOf = (path) => {
      const inner = layerAt(relative(source, path).split(sep).slice(0, 2).join('/'));
      return inner < 0 ? layerAt(topOf(source, path)) : inner;
    };
    const [own, ownLayer] = [topOf(source, context.filename), layerOf(context.filename)];
    if (dirname(context.filename) === source) return {};
    if (ownLayer < 0)
      return { Program: (node) => context.report({ node, message: `Give ${own} a layer in tooling/layers.mjs.` }) };
    const siblings = SIBLINGS[name]?.includes(own) ? SIBLINGS[name].filter((other) => other !== own) : [];
    const isForbidden = (target) => layerOf(target) < ownLayer || siblings.includes(topOf(source, target));
    const test = (path) => path.startsWith('.') && isForbidden(resolve(dirname(context.filename), path));
    const message = `This import leads to a higher layer or to a sibling of ${own}: see tooling/layers.mjs.`;
    return withoutImportsOf({ test }, message).create(context);
  },
};

/** These files read names that Tribune itself has encoded: on disk, between its processes, or in the key of a cache. */
const DECODERS = [
  'lib/acl/src/enforcement/row-access.ts',
  'lib/acl/src/resolution/shared-rules.ts',
  'catalog-api/src/http/areas/config-entry/entry-history.ts',
  'catalog-api/src/http/areas/kv/watchers/watcher-answers.ts',
  'catalog-api/src/http/areas/search/cursor.ts',
  'catalog-api/src/http/areas/stream/topic.ts',
  'lib/config-entry/src/kind.ts',
  'lib/config-entry/src/kinds/bound-api-gateway.ts',
  'lib/config-entry/src/tenancy/qualified-entry.ts',
  'dns-gateway/src/answers.ts',
  'dns-gateway/src/datacenters/remote-datacenter.ts',
  'gossip/src/node/gossip.ts',
  'health-runner/src/persistence/',
  'lib/http-api/src/tenancy/',
  'lib/journal/src/format/',
  'lib/journal/src/search/reader.ts',
  'lib/mesh/src/configuration.ts',
  'lib/mesh/src/recorded-catalog.ts',
  'lib/model/src/directory-record.ts',
  'lib/model/src/mesh-names.ts',
  'lib/protocol/src/grpc/',
  'lib/replica/src/stored/stored-rows.ts',
  'lib/replica/src/stored/values.ts',
  'lib/replica/src/topic-leases.ts',
  'lib/state-store/src/encoding/',
  'lib/state-store/src/queries/overrides.ts',
  'lib/state-store/src/tenancy/row-tenant.ts',
  'lib/state-store/src/tenancy/row-usage.ts',
];

/** These files write out the stored records of tests and benchmarks. */
const FIXTURES = /\/testing\/|\/packages\/dev\/(bench|simulator)\//;

const isIn = ({ filename }, paths) => paths.some((path) => filename.includes(`/packages/${path}`));

/** A stored name comes from qualification or from a decoder, and never from a type assertion. */
const storedNames = {
  create: (context) => {
    if (isIn(context, ['lib/tenancy/'])) return {};
    const checkAssertion = (node) =>
      /\bStoredName\b/.test(context.sourceCode.getText(node.typeAnnotation)) &&
      context.report({ node, message: 'Qualify the name instead of asserting that it is stored.' });
    return {
      TSAsExpression: checkAssertion,
      TSTypeAssertion: checkAssertion,
      ImportSpecifier: (node) =>
        /^decodedNames?$/.test(node.imported.name) &&
        !isIn(context, DECODERS) &&
        !FIXTURES.test(context.filename) &&
        context.report({ node, message: 'Only the decoders in tooling/lint-rules.mjs may skip qualification.' }),
    };
  },
};

/** Only `acl` knows which permission guards an object. The routes that evaluate a user's own requirement are the exception. */
const requirements = {
  create: (context) => {
    if (isIn(context, ['lib/acl/', 'catalog-api/src/http/areas/acl/decision.'])) return {};
    const report = (node) => context.report({ node, message: 'Use toRead, toWrite or toList of @tribune/acl.' });
    return {
      MemberExpression: (node) => /^allows(KeyTree)?$/.test(node.property.name) && report(node),
      ImportSpecifier: (node) => node.imported.name === 'requirementOf' && report(node),
    };
  },
};

const HANDLERS = [
  'catalog-api/src/http/areas/',
  'catalog-api/src/grpc/',
  'catalog-api/src/core/',
  'lib/consul-rpc/src/methods/',
  'lib/consul-rpc/src/streaming/',
  'lib/xds/src/server/',
];

/** Only the pipeline decides whether the token of a wait or stream is still valid. */
const guardedWaits = {
  create: (context) => {
    if (!isIn(context, HANDLERS)) return {};
    const reportIf = (pattern) => (node) =>
      pattern.test(context.sourceCode.getText(node)) &&
      context.report({ node, message: 'Wait or stream through the guards of @tribune/pipeline.' });
    return {
      MemberExpression: reportIf(/\b((grant|permit)\??\.(isCurrent|hold)|caller\.renew|call\.response)$/),
      TSAsExpression: reportIf(/as Guarded</),
    };
  },
};

export default {
  meta: { name: 'tribune' },
  rules: {
    'named-exports': reportOn(['ExportAllDeclaration'], 'Use named exports.'),
    'consensus-alone': withoutImportsOf(
      ABOVE_CONSENSUS,
      'Consensus does not know the state store or the server around it.',
    ),
    layers,
    'package-layers': packageLayers,
    'any-system': reportOn(
      [
        'MemberExpression[object.name=/^(process|os)$/][property.name="platform"]',
        'VariableDeclarator[init.name="process"] Property[key.name="platform"]',
        'ImportDeclaration[source.value=/^node:(os|process)$/] > ImportSpecifier[imported.name=/^(platform|type)$/]',
        'BinaryExpression > Identifier[name="SYSTEM_NAME"]',
      ],
      'Put what differs between operating systems into @tribune/platform/system.',
    ),
    'bounded-map': reportOn(
      ['CallExpression[callee.property.name="next"][callee.object.callee.property.name=/^(keys|entries)$/]'],
      'Evict with BoundedMap of @tribune/platform. Finding the first key of a Map is slow after many deletions.',
    ),
    'injected-time': reportOn(
      [
        'NewExpression[callee.name="Date"][arguments.length=0]',
        'MemberExpression[object.name=/^(Date|performance)$/][property.name="now"]',
        'MemberExpression[object.name="Math"][property.name="random"]',
      ],
      'Take the Clock or the Random port, so that tests control the time.',
    ),
    'one-timer': reportOn(
      [
        'CallExpression[callee.name=/^set(Timeout|Interval)$/]',
        'MemberExpression[object.name="AbortSignal"][property.name="timeout"]',
        'ImportDeclaration[source.value=/^node:timers/] > ImportSpecifier[imported.name!="setImmediate"]',
      ],
      "Take the Clock of @tribune/platform. Node's own timers fire at once above 24.8 days.",
    ),
    'requests-with-length': withoutImportOf('request', 'Use sendRequest of @tribune/platform/http.'),
    'guarded-waits': guardedWaits,
    requirements,
    'stored-names': storedNames,
    synchronous: ifAsync('A core must be synchronous.'),
  },
};
