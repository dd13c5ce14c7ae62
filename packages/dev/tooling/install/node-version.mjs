/**
 * Says why a checkout cannot be built with this version of Node, if that is so.
 *
 * @param {string} version such as `22.1.0`
 * @returns {string | undefined}
 */
export const nodeProblem = (version) =>
  Number.parseInt(version) >= 26
    ? undefined
    : `Tribune cannot be built with Node ${version}. Install Node 26 or later.`;
