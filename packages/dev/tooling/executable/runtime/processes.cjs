// The program starts its other processes as `node OPTIONS SCRIPT ARGUMENTS`. The executable takes Node's options only from NODE_OPTIONS, so
// they travel there, and the new process restores what the program expects to see.
const { ROOT, isEmbedded } = require('./files.cjs');

const START = 'TRIBUNE_EXECUTABLE_START';
/** These options are part of the executable: each process has them already. */
const builtInOptions = [...process.execArgv];

function environmentFor(options, nodeOptions) {
  const isPreload = (i) => options[i] === '--require' || options[i - 1] === '--require';
  const execArgv = options.filter((option, i) => !isPreload(i) && !builtInOptions.includes(option));
  const preloads = options.filter((_, i) => options[i - 1] === '--require');
  return {
    NODE_OPTIONS: [nodeOptions ?? '', ...execArgv].join(' '),
    [START]: JSON.stringify({ execArgv, preloads, nodeOptions }),
  };
}

/** `spawn`, `fork` and `cluster.fork` all end in this method. */
function extendChildProcess({ ChildProcess: { prototype } }) {
  const { spawn } = prototype;
  prototype.spawn = function (options) {
    const [name, ...args] = options.args;
    const script = args.findIndex((arg, i) => isEmbedded(arg) && args[i - 1] !== '--require');
    if (options.file !== process.execPath || script < 0) return spawn.call(this, options);
    const env = Object.fromEntries(options.envPairs.map((pair) => pair.split(/=(.*)/s, 2)));
    Object.assign(env, environmentFor(args.slice(0, script), env.NODE_OPTIONS));
    const envPairs = Object.entries(env).map((pair) => pair.join('='));
    // `ROOT` is the running program even after an upgrade has replaced its file.
    return spawn.call(this, { ...options, file: ROOT, args: [name, ...args.slice(script)], envPairs });
  };
}

function extendExecve() {
  const { execve } = process;
  process.execve = (file, [, ...args], env) => {
    const script = args.findIndex((arg) => !arg.startsWith('-'));
    const name = isEmbedded(args[script]) ? [process.argv0, args[script]] : [process.argv0];
    const environment = { ...env, ...environmentFor(args.slice(0, script), env.NODE_OPTIONS) };
    execve(ROOT, [...name, ...args.slice(script + 1)], environment);
  };
}

/** Returns the scripts that this process runs, in order. */
function restoreStart() {
  const { execArgv = [], preloads = [], nodeOptions } = JSON.parse(process.env[START] ?? '{}');
  const isOwnStart = START in process.env;
  if (isOwnStart) {
    delete process.env[START];
    if (nodeOptions === undefined) delete process.env.NODE_OPTIONS;
    else process.env.NODE_OPTIONS = nodeOptions;
    process.execArgv.push(...execArgv);
  }
  if (!isOwnStart || !isEmbedded(process.argv[2])) return [`${ROOT}/tribune.js`];
  process.argv.splice(1, 1);
  return [...preloads, process.argv[1]];
}

module.exports = { extendChildProcess, extendExecve, restoreStart };
