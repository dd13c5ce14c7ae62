// The same examples in every run, so that a failure can be repeated. FAST_CHECK_SEED selects others.
require('fast-check').configureGlobal({ seed: Number(process.env.FAST_CHECK_SEED ?? 1) });
