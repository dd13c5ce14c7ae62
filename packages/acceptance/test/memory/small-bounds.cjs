// An agent keeps some things up to a count or an age that would take hours to reach. These edits of the bundle's text lower each such
// bound, so that it is reached before the first measurement. Whatever still grows afterwards has no bound.

/** @type {Readonly<Record<string, readonly [RegExp, string]>>} */
const EDITS = {
  'every BoundedMap': [/(?<=this\.bounds,sizeMax=)typeof [^,]+/, 'Math.min(8,$&)'],
  'the age of tombstones': [/TOMBSTONE_TTL_MS=[^,]+,(GRANULARITY_MS\d*)=\w+/, 'TOMBSTONE_TTL_MS=1e3,$1=500'],
  'the histories of watches and feeds': [/\b(revisionsMax|idleRevisionsMax|deltasMax):\d\w*/g, '$1:32'],
  'the index of missed changes': [/(?<=changedAt\.size>)\w+/, '8'],
  "the cache of Raft's log": [/(?<=logCacheBytesMax:)\d[^,}]*/, '8192'],
  "the times of Raft's log": [/(?<=this\.marks\.length<=)1024/, '8'],
  "the rounds of the state's audit": [/(?<=ROUNDS_KEPT=)\d+/, '1'],
  'the accessors of deleted tokens': [/(?<=OUTDATED_MAX=)\w+/, '8'],
  'the unreported uses of tokens': [/\w+(?=,TokenUseReport=class)/, '1e3'],
  'the encoded names of JSON members': [/(?<=names\.size===)NAMES_MAX\d*/, '64'],
  "the age of a client agent's idle topics": [/KEEP_MS=\w+,CACHED_KEEP_MS=\w+/, 'KEEP_MS=1e3,CACHED_KEEP_MS=1e3'],
  'the interval of their removal': [/this\.idleMs\/4/g, '500'],
  "LevelDB's buffers": [/writeBufferSize:[^}]+/g, 'writeBufferSize:1<<18,cacheSize:1<<16'],
};

/** @param {string} bundle */
exports.withSmallBounds = (bundle) =>
  Object.entries(EDITS).reduce((code, [bound, [pattern, replacement]]) => {
    if (code.search(pattern) < 0) throw new Error(`small-bounds.cjs no longer finds the bound of ${bound}`);
    return code.replace(pattern, replacement);
  }, bundle);
