import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';

/** The files of one package, in memory: what is in them does not depend on the machine that makes it. */
export class FileTree {
  #files = new Map();
  #emptyDirectories = [];

  /** Programs can be executed: they begin with `#!` or are given the mode. */
  add(path, content, mode) {
    const bytes = Buffer.from(content);
    const isScript = bytes.subarray(0, 2).toString() === '#!';
    this.#files.set(path, { path, type: 'File', content: bytes, mode: mode ?? (isScript ? 0o755 : 0o644) });
    return this;
  }

  /** Adds a directory without files to the result of `folders`. */
  directory(path) {
    this.#emptyDirectories.push(path);
    return this;
  }

  link(path, target) {
    this.#files.set(path, { path, type: 'SymbolicLink', content: Buffer.alloc(0), linkpath: target, mode: 0o777 });
    return this;
  }

  /** A file, or a folder with all files in it that are wanted. */
  copy(from, path, isWanted = () => true) {
    if (!statSync(from).isDirectory()) return isWanted(path) ? this.add(path, readFileSync(from)) : this;
    for (const name of readdirSync(from)) this.copy(posix.join(from, name), posix.join(path, name), isWanted);
    return this;
  }

  /** Adds another tree below a folder. */
  include(tree, folder) {
    for (const file of tree.files())
      this.#files.set(posix.join(folder, file.path), { ...file, path: posix.join(folder, file.path) });
    return this;
  }

  without(pattern) {
    for (const path of this.#files.keys()) if (pattern.test(path)) this.#files.delete(path);
    return this;
  }

  write(directory) {
    for (const { path, content, mode, linkpath } of this.files()) {
      const target = posix.join(directory, path);
      mkdirSync(posix.dirname(target), { recursive: true });
      if (linkpath) symlinkSync(linkpath, target);
      else writeFileSync(target, content, { mode });
    }
  }

  files() {
    return [...this.#files.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
  }

  /** The folders of all files, each after the one that contains it. */
  folders() {
    const folders = new Set();
    const visit = (path) => {
      if (path === '.' || folders.has(path)) return;
      visit(posix.dirname(path));
      folders.add(path);
    };
    for (const path of this.#files.keys()) visit(posix.dirname(path));
    this.#emptyDirectories.forEach(visit);
    return [...folders].sort();
  }
}
