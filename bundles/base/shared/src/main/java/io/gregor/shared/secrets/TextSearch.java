package io.gregor.shared.secrets;

import java.util.Collection;

/**
 * Finds many texts at once, in time that is linear in their lengths and in that of the searched text (Aho and
 * Corasick). A node of the tree stands for a prefix of a wanted text; node 0 is the root and also means none.
 * Immutable.
 */
final class TextSearch {
    private final char[] letter;
    private final int[] firstChild;
    private final int[] nextSibling;

    /** The node of the longest proper suffix that is in the tree. */
    private final int[] fallback;

    /** The length of the longest wanted text that ends here. */
    private final int[] longest;

    TextSearch(Collection<String> wanted) {
        int capacity = 1 + wanted.stream().mapToInt(String::length).sum();
        letter = new char[capacity];
        firstChild = new int[capacity];
        nextSibling = new int[capacity];
        fallback = new int[capacity];
        longest = new int[capacity];
        int size = 1;
        for (String text : wanted) {
            int node = 0;
            for (int i = 0; i < text.length(); i++) {
                int child = child(node, text.charAt(i));
                if (child == 0) {
                    child = size++;
                    letter[child] = text.charAt(i);
                    nextSibling[child] = firstChild[node];
                    firstChild[node] = child;
                }
                node = child;
            }
            longest[node] = text.length();
        }
        linkByDepth(new int[size]);
    }

    /** Returns for each position the length of the longest wanted text whose last letter is there, or 0. */
    int[] endings(String text) {
        int[] lengths = new int[text.length()];
        int node = 0;
        for (int i = 0; i < text.length(); i++) {
            node = next(node, text.charAt(i));
            lengths[i] = longest[node];
        }
        return lengths;
    }

    private void linkByDepth(int[] queue) {
        int tail = 1;
        for (int head = 0; head < queue.length; head++) {
            int parent = queue[head];
            for (int child = firstChild[parent]; child != 0; child = nextSibling[child]) {
                fallback[child] = parent == 0 ? 0 : next(fallback[parent], letter[child]);
                longest[child] = Math.max(longest[child], longest[fallback[child]]);
                queue[tail++] = child;
            }
        }
    }

    private int next(int from, char read) {
        int node = from;
        int child = child(node, read);
        while (child == 0 && node != 0) {
            node = fallback[node];
            child = child(node, read);
        }
        return child;
    }

    private int child(int parent, char read) {
        int child = firstChild[parent];
        while (child != 0 && letter[child] != read) {
            child = nextSibling[child];
        }
        return child;
    }
}
