#!/usr/bin/env node
// This is the endurance run on six machines. `npm run test:endurance` makes the packages and starts it.
import { randomUUID } from 'node:crypto';

// The modules derive all tokens from this prefix when they are loaded.
process.env.TRIBUNE_SECRET_PREFIX = `0${randomUUID().slice(1, 23)}`;
const { main } = await import('../dist/endurance/main.js');

const hasPassed = await main(process.argv.slice(2)).catch((error) => console.error(error.message));
process.exit(hasPassed ? 0 : 1);
