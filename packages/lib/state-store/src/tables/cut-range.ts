/**
 * `sorted-btree` deletes a range key by key, which takes a third of a second for a million. Most nodes of a large range lie wholly
 * within it, and can be dropped unread. The library has no method for that, so this file knows its nodes. Its version is pinned, and
 * the test has the library validate each result.
 */
import type BTree from 'sorted-btree';

interface TreeNode {
  /** An inner node has the highest key of each child. */
  readonly keys: string[];
  readonly children?: TreeNode[];
  /** The number of rows below an inner node. */
  _size: number;
  size(): number;
  /** The copy shares its children with the original. */
  clone(): TreeNode;
}

/** Deletes the keys from `from` up to, but without, `to`. The time grows only with the height of the tree. Clones keep their rows. */
export function cutRange(tree: BTree<string, unknown>, from: string, to: string): void {
  const inside = tree as unknown as { _root: TreeNode };
  inside._root = pruned(inside._root, from, to);
  tree.deleteRange(from, to, false);
}

/** Returns a copy without the nodes between the two paths to the ends of the range. The nodes on those paths stay. */
function pruned(node: TreeNode, from: string, to: string): TreeNode {
  if (!node.children) return node.clone();
  const copy = node.clone();
  const [keys, children] = [copy.keys, copy.children!];
  const childOf = (key: string): number => {
    const at = keys.findIndex((highest) => highest >= key);
    return at < 0 ? keys.length - 1 : at;
  };
  const [first, last] = [childOf(from), childOf(to)];
  for (const at of new Set([first, last])) children[at] = pruned(children[at]!, from, to);
  for (const list of [keys, children]) list.splice(first + 1, Math.max(0, last - first - 1));
  copy._size = children.reduce((rows, child) => rows + child.size(), 0);
  return copy;
}
