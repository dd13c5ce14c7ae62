// What esbuild does not do by itself.
import { cpSync, existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { transform } from '@swc/core';
import { build, transform as compress } from 'esbuild';
import swcOptions from '../swc.cjs';
import { messageCode } from './message-code.cjs';
import { partFile } from './parts.mjs';

/** Packages with compiled binaries: which file of theirs looks for them, with what, and where they are. */
const NATIVE = {
  'classic-level': { finder: 'binding.js', loader: 'node-gyp-build', binaries: nativeOfLevel },
  'msgpackr-extract': {
    finder: 'index.js',
    loader: 'node-gyp-build-optional-packages',
    binaries: nativeOfMsgpackr,
    loss: 'messages are decoded more slowly',
  },
};

function nativeOfLevel(folder) {
  return [[join(folder, 'prebuilds'), '']];
}

/** One optional package for each platform, of which npm installs the one that fits. */
function nativeOfMsgpackr(folder) {
  const scope = join(folder, '../@msgpackr-extract');
  const name = `msgpackr-extract-${process.platform}-${process.arch}`;
  return existsSync(join(scope, name)) ? [[join(scope, name), `${process.platform}-${process.arch}`]] : [];
}

/** The library that uses an optional native module swallows its error, so the module reports it itself. */
const reportingFailure = (code, name, loss) => `try { ${code} } catch (error) {
  const reason = error.message.split('\\n')[0];
  process.emitWarning('the native module ${name} cannot be loaded, so ${loss}: ' + reason, { code: 'TRIBUNE_NATIVE_MODULE' });
  throw error;
}`;

/** Copies native binaries to `native` in the given folder, and lets their packages look for them there. */
export function nativePackages(folder) {
  const filter = /node_modules[\\/](classic-level|msgpackr-extract)[\\/](binding|index)\.js$/;
  return {
    name: 'native-packages',
    setup(context) {
      context.onLoad({ filter }, ({ path }) => {
        const [, name, file] = filter.exec(path);
        const { finder, loader, binaries, loss } = NATIVE[name];
        if (`${file}.js` !== finder) return undefined;
        for (const [from, to] of binaries(dirname(path)))
          cpSync(realpathSync(from), join(folder, 'native', name, 'prebuilds', to), { recursive: true });
        const code = `module.exports = require('${loader}')(require('node:path').join(__dirname, 'native/${name}'));`;
        return { contents: loss ? reportingFailure(code, name, loss) : code, resolveDir: dirname(path) };
      });
    },
  };
}

/** koffi stays a folder of its own, because it computes the names of its files. */
export const koffi = {
  name: 'koffi',
  setup(context) {
    context.onResolve({ filter: /^koffi$/ }, () => ({ path: './native/koffi/index.cjs', external: true }));
  },
};

/** The contract of server reflection is beside the other ones. */
export const reflection = {
  name: 'reflection',
  setup(context) {
    context.onLoad({ filter: /@grpc[\\/]reflection[\\/].*[\\/]reflection-v1(alpha)?\.js$/ }, ({ path }) => {
      const contents = readFileSync(path, 'utf8').replace("__dirname, '../../proto/", "__dirname, 'proto/");
      return { contents, loader: 'js' };
    });
  },
};

/** Nest reads the types of constructor parameters at run time. esbuild does not keep them, swc does. */
export const decorators = {
  name: 'decorators',
  setup(context) {
    context.onLoad({ filter: /[\\/]catalog-api[\\/]src[\\/].*\.ts$/ }, async ({ path }) => {
      const source = readFileSync(path, 'utf8');
      if (!source.includes("from '@nestjs/common'")) return undefined;
      const options = { ...swcOptions, filename: path, sourceMaps: 'inline', module: { type: 'es6' } };
      const { code } = await transform(source, options);
      return { contents: code, loader: 'js' };
    });
  },
};

/** Puts generated code in the place of the module that reads `.proto` files. */
export const messages = (protoFolder, folder) => ({
  name: 'messages',
  setup(context) {
    context.onLoad({ filter: /[\\/]protocol[\\/]src[\\/]grpc[\\/]service-methods\.ts$/ }, async ({ path }) => {
      const { index, files } = messageCode(protoFolder, path, partFile);
      for (const [name, code] of files)
        writeFileSync(join(folder, name), (await compress(code, { minify: true })).code);
      return { contents: index, resolveDir: dirname(path) };
    });
  },
});

/** Puts their result in the place of modules that compute it from much more than an agent needs. */
export const results = {
  name: 'results',
  setup(context) {
    context.onLoad({ filter: /[\\/]http-api[\\/]src[\\/]operations[\\/]reaches\.ts$/ }, async ({ path }) => {
      const { outputFiles } = await build({
        entryPoints: [path],
        bundle: true,
        format: 'cjs',
        write: false,
        conditions: ['@tribune/source'],
      });
      const module = { exports: {} };
      new Function('module', outputFiles[0].text)(module);
      return { contents: codeOf(module.exports) };
    });
  },
};

/** Equal values are one: most operations are answered alike. */
function codeOf(exported) {
  const values = [
    ...new Set(Object.values(exported).flatMap((table) => Object.values(table).map((one) => JSON.stringify(one)))),
  ];
  const entry = ([name, value]) => `${JSON.stringify(name)}: values[${values.indexOf(JSON.stringify(value))}]`;
  const tables = Object.entries(exported).map(
    ([name, table]) => `export const ${name} = {${Object.entries(table).map(entry)}};`,
  );
  return `const values = [${values}];\n${tables.join('\n')}`;
}

/**
 * Lets the command take whole packages from the file of the services when it needs them. A package that this file does not export
 * would fail only at run time, so it fails the build. `http-api` and `tenancy` have no side effects, so the command bundles what it uses.
 */
export const sharedPackages = (exported) => ({
  name: 'shared-packages',
  setup(context) {
    context.onResolve({ filter: /^@tribune\/([^/]+|formats\/x509)$/ }, ({ path }) => {
      if (path === '@tribune/http-api' || path === '@tribune/tenancy') return undefined;
      if (exported.includes(path)) return { path, namespace: 'shared' };
      return { errors: [{ text: `The command imports ${path}: add it to SHARED in bundle.mjs` }] };
    });
    context.onLoad({ filter: /.*/, namespace: 'shared' }, ({ path }) => ({
      contents: `module.exports = require('./load-bundle.js').load('services')['${path}']();`,
    }));
  },
});

/** What only `tribune mcp` needs is a file of its own, which no other command reads. */
export const ownFile = {
  name: 'own-file',
  setup(context) {
    context.onResolve({ filter: /\/assistant\/server$/ }, () => ({ path: './assistant.js', external: true }));
  },
};

/** The other commands are a file of their own, which an agent does not keep in memory. */
export const commandFile = {
  name: 'command-file',
  setup(context) {
    context.onResolve({ filter: /^\.\/main$/ }, () => ({ path: 'command', namespace: 'command' }));
    context.onLoad({ filter: /.*/, namespace: 'command' }, () => ({
      contents: "module.exports = require('./load-bundle.js').load('command');",
    }));
  },
};
