/** Texts that the browser keeps. If it blocks site data, nothing is kept, and the UI works all the same. */
export interface Store {
  get(name: string): string | undefined;
  /** Undefined removes it. Returns whether the browser has allowed it. */
  set(name: string, text: string | undefined): boolean;
}

const storeIn = (storage: () => Storage): Store => ({
  get(name) {
    try {
      return storage().getItem(name) ?? undefined;
    } catch {
      return undefined;
    }
  },
  set(name, text) {
    try {
      if (text === undefined) storage().removeItem(name);
      else storage().setItem(name, text);
      return true;
    } catch {
      return false;
    }
  },
});

export const tabStore = storeIn(() => sessionStorage);
export const browserStore = storeIn(() => localStorage);
