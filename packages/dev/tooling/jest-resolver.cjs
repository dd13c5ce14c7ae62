// When Jest looks for the tests that an edit concerns, it resolves imports without the environment's export conditions. This resolver
// adds the one that leads to another package's sources.

/** @type {import('jest-resolve').SyncResolver} */
module.exports = (path, options) =>
  options.defaultResolver(path, {
    ...options,
    conditions: options.conditions ?? ['@tribune/source', 'require', 'node', 'default'],
  });
