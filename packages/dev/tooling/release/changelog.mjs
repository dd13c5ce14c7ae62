import { check } from './release-error.mjs';

const UNRELEASED = '## [Unreleased]\n';
const BREAKING = /^### Breaking$/m;

/** Returns the text below the heading of a version, or of `Unreleased`. */
export function sectionOf(changelog, version) {
  const section = changelog.split(/^## /m).find((text) => text.startsWith(`[${version}]`));
  check(section !== undefined, `CHANGELOG.md has no section "## [${version}]".`);
  return section.slice(section.indexOf('\n')).trim();
}

/** Versions of one series break nothing: they have the same major number, and before 1.0.0 also the same minor number. */
const seriesOf = (version) => /^(0\.)?\d+/.exec(version)[0];

/** Returns the changelog with the section "Unreleased" moved into `version`. */
export function datedChangelog(changelog, current, version) {
  const changes = sectionOf(changelog, 'Unreleased');
  check(/^- /m.test(changes), 'The section "Unreleased" of CHANGELOG.md is empty. Write there what users will notice.');
  const mayBreak = seriesOf(version) !== seriesOf(current) || current.includes('-');
  check(
    mayBreak || !BREAKING.test(changes),
    `CHANGELOG.md lists changes under "Breaking", so the version cannot begin with ${seriesOf(current)}.`,
  );
  return changelog.replace(UNRELEASED, `${UNRELEASED}\n## [${version}] - ${new Date().toISOString().slice(0, 10)}\n`);
}
