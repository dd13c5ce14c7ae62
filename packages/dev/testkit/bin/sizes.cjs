// With `NODE_OPTIONS=--require` of this file and `TRIBUNE_TEST_SIZES=<mode>:<seed>`, a real agent, its threads and its child processes
// have the sizes that the seed chooses. A chooser that another preloaded file installs has precedence.
const { SIZE_CHOOSER } = require('@tribune/platform/size');
const { SIZE_MODES, SizeChoice } = require('../dist/clusters/sizes');

const { env } = process;
const choice = env.TRIBUNE_TEST_SIZES ?? env.INHERITED_TEST_SIZES;

if (choice) {
  const [, mode, seed] = /^(\w+):(-?\d+)$/.exec(choice) ?? [];
  if (!SIZE_MODES.includes(mode))
    throw new Error(`TRIBUNE_TEST_SIZES is "${choice}", not <${SIZE_MODES.join('|')}>:<seed>`);
  // An agent takes the variables that begin with TRIBUNE_ for its own, and does not pass them to its children.
  delete env.TRIBUNE_TEST_SIZES;
  env.INHERITED_TEST_SIZES = choice;
  process[SIZE_CHOOSER] ??= new SizeChoice(Number(seed), mode).choose;
}
