// The site and the web UI's copy of the manual keep the addresses of pages that have moved.
import { writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const MOVED = {
  'concepts/architecture.html': 'maintainers/architecture.html',
  'concepts/decisions.html': 'maintainers/decisions.html',
  'concepts/requests.html': 'maintainers/requests.html',
};

/**
 * The script keeps the anchor. It is a file of its own, because the web UI forbids inline scripts.
 * @param {string} target
 * @returns {string}
 */
const redirectTo = (target) => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<link rel="icon" href="data:,">
<noscript><meta http-equiv="refresh" content="0; url=${target}"></noscript>
<a href="${target}">This page has moved.</a>
<script src="../redirect.js"></script>
`;

/** @param {string} directory The root of the built pages. */
export function writeRedirects(directory) {
  writeFileSync(join(directory, 'redirect.js'), 'location.replace(document.links[0].href + location.hash);\n');
  for (const [old, current] of Object.entries(MOVED))
    writeFileSync(join(directory, old), redirectTo(posix.relative(posix.dirname(old), current)));
}
