/** The upgrade tests start from this release. It is named by its commit, because a clone may have no tags. */
export const PREVIOUS_RELEASE = { version: '0.6.0', commit: '7a2b1109b121287f859e955d150f709373553ec7' };
