import type { ReadTables } from './tables';

/** The base of tables that show other tables in a changed form. It passes on those that none of them changes. */
export abstract class WrappedTables<All extends ReadTables = ReadTables> {
  constructor(readonly all: All) {}

  get tombstones(): ReadTables['tombstones'] {
    return this.all.tombstones;
  }

  get lockDelays(): ReadTables['lockDelays'] {
    return this.all.lockDelays;
  }

  get settings(): ReadTables['settings'] {
    return this.all.settings;
  }

  get entries(): ReadTables['entries'] {
    return this.all.entries;
  }

  get indexes(): ReadTables['indexes'] {
    return this.all.indexes;
  }
}
