// V8 keeps the whole text of a file in memory, also what never runs. So what few agents need is in files of its own beside the services.
import { join } from 'node:path';
import { build } from 'esbuild';

/** Modules that import nothing of the services, by the name of their file. */
const PARTS = {
  re2: /^re2js$/,
  jose: /^jose$/,
  oidc: /^openid-client$/,
  aws: /^@(aws-sdk|smithy)\//,
  age: /^age-encryption$/,
  ipaddr: /^ipaddr\.js$/,
  socks: /^socks$/,
  cloud: /^@tribune\/cloud$/,
  asn1: /^asn1js$/,
  xml: /^@xmldom\/xmldom$/,
  pprof: /^pprof-format$/,
  'envoy-types': /^\.\/definitions\.json$/,
  reflection: /^(@grpc\/(proto-loader|reflection)|protobufjs(\/ext\/descriptor)?)$/,
};

export const partFile = (name) => `part-${name}.js`;

/** `plugin` leaves these modules out of a file; `buildParts` then makes theirs. */
export function parts() {
  const modules = new Map();
  const pluginFor = (chosen) => ({
    name: 'parts',
    setup(context) {
      for (const [name, filter] of Object.entries(chosen))
        context.onResolve({ filter }, ({ path, resolveDir, kind, pluginData }) => {
          if (pluginData) return undefined;
          return context.resolve(path, { resolveDir, kind, pluginData: true }).then(({ path: file }) => {
            if (!modules.has(name)) modules.set(name, new Map());
            modules.get(name).set(path, file);
            return { path, namespace: 'part', pluginData: name };
          });
        });
      context.onResolve({ filter: /^\.\/part-/ }, ({ path }) => ({ path, external: true }));
      context.onLoad({ filter: /.*/, namespace: 'part' }, ({ path, pluginData: name }) => ({
        contents: `module.exports = require('./${partFile(name)}')['${path}']();`,
      }));
    },
  });
  const buildPart = (options, folder, name, files) => {
    const lines = Array.from(files, ([path, file]) => `exports['${path}'] = () => require(${JSON.stringify(file)});`);
    const stdin = { contents: lines.join('\n'), resolveDir: folder };
    // The providers of auto-join share AWS's libraries with the services.
    const plugins = [...(options.plugins ?? []), ...(name === 'cloud' ? [pluginFor({ aws: PARTS.aws })] : [])];
    return build({ ...options, plugins, stdin, outfile: join(folder, partFile(name)) });
  };
  const buildParts = (options, folder) =>
    Promise.all(Array.from(modules, ([name, files]) => buildPart(options, folder, name, files)));
  return { plugin: pluginFor(PARTS), buildParts };
}
