#!/usr/bin/env node
// Long runs of gossip agents with real processes; without arguments it lists them. Needs `npm run build`.
import '../dist/gossip/main.js';
