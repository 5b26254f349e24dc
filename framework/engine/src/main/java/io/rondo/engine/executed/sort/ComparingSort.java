package io.rondo.engine.executed.sort;

import io.rondo.engine.data.codec.EncodedOrder;

/**
 * Sorts pointers to keys that have an order of their own. It is a merge sort, which is stable, compares seldom, and
 * ends even if the order contradicts itself.
 */
final class ComparingSort implements KeySort {
    private static final int INSERTION = 6;

    private final Keys keys;
    private final EncodedOrder order;
    private int[] firstHalf = new int[0];

    ComparingSort(Keys keys, EncodedOrder order) {
        this.keys = keys;
        this.order = order;
    }

    @Override
    public void sort(int[] pointers, int from, int to) {
        if (to - from <= INSERTION) {
            insertionSort(pointers, from, to);
            return;
        }
        int middle = (from + to) >>> 1;
        if (firstHalf.length < middle - from) {
            firstHalf = new int[middle - from];
        }
        sort(pointers, from, middle);
        sort(pointers, middle, to);
        if (isAfter(pointers[middle - 1], pointers[middle])) {
            merge(pointers, from, middle, to);
        }
    }

    private void insertionSort(int[] pointers, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            int pointer = pointers[i];
            int j = i;
            for (; j > from && isAfter(pointers[j - 1], pointer); j--) {
                pointers[j] = pointers[j - 1];
            }
            pointers[j] = pointer;
        }
    }

    private void merge(int[] pointers, int from, int middle, int to) {
        int count = middle - from;
        System.arraycopy(pointers, from, firstHalf, 0, count);
        int left = 0;
        int right = middle;
        int next = from;
        while (left < count && right < to) {
            pointers[next++] = isAfter(firstHalf[left], pointers[right]) ? pointers[right++] : firstHalf[left++];
        }
        System.arraycopy(firstHalf, left, pointers, next, count - left);
    }

    private boolean isAfter(int a, int b) {
        byte[] bytes = keys.bytes();
        return order.compare(bytes, keys.offset(a), keys.length(a), bytes, keys.offset(b), keys.length(b)) > 0;
    }
}
