#!/usr/bin/env node
// `npm run sim -- --seed N --profile P` replays one history of the simulator; `--seeds N` searches for violations. `npm
// run sim -- gossip [experiment…]`: gossip pools of up to 10,000 members. `npm run sim -- agents`: whole agents.
// `npm run sim -- drills`: scripted situations with whole agents. `npm run sim -- discovery`: whole agents against a model of
// the world. `npm run sim -- mutants`: random faults in the code, which measure the checkers.
// `npm run sim -- federation`: a primary, a secondary and a peer. `npm run sim -- years`: their certificates over three years.
// `npm run sim -- round`: planned runs of agents, discovery and federation, which cover every pair of their dimensions.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { SIMULATOR_FLAGS } from '../simulator-flags.mjs';
import { root, setUp } from './setup.mjs';

setUp();
const [first, ...rest] = process.argv.slice(2);
const directory = {
  gossip: 'gossip',
  agents: 'agents',
  discovery: 'agents',
  federation: 'agents',
  years: 'agents',
  round: 'agents/round',
  drills: 'agents/drills',
  mutants: 'mutants',
}[first];
if (['discovery', 'federation', 'years'].includes(first)) rest.push(`--${first}`);
const hasOwnMain = directory !== undefined;
const script = join(root, 'packages/dev/simulator/dist', hasOwnMain ? `${directory}/main.js` : 'main.js');
// The runs of a round inherit its flags.
const flags = ['--max-old-space-size=12000', ...(first === 'round' ? SIMULATOR_FLAGS : [])];
const argv = [...flags, script, ...(hasOwnMain ? rest : process.argv.slice(2))];
process.exit(spawnSync(process.execPath, argv, { stdio: 'inherit' }).status ?? 1);
