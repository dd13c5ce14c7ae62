#!/usr/bin/env node
// The task `bundle` of turbo.json: makes `dist/`. With `--force`, it does so even if no source has changed.
import { makeBundle } from '../bundle/bundle.mjs';

await makeBundle({ isForced: process.argv.includes('--force') });
