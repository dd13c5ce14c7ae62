/**
 * Says why a checkout cannot be built with this version of Node, if that is so. Vite and Rolldown, which build the web UI, need
 * 20.19 or 22.12, and pnpm silently leaves out their binaries on other versions.
 *
 * @param {string} version such as `22.1.0`
 * @returns {string | undefined}
 */
export function nodeProblem(version) {
  const [major, minor] = version.split('.').map(Number);
  if (major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)) return undefined;
  return `Tribune cannot be built with Node ${version}. Install Node 24; 20.19 or a later 20, and 22.12 or later, work as well.`;
}
