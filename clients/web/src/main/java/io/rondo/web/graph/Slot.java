package io.rondo.web.graph;

import java.util.ArrayList;
import java.util.List;

/** What a node or a passing edge takes of one row. Widths and positions are in cells. */
final class Slot {
    /** In pixels. */
    static final int CELL = 16;

    enum Kind {
        /** A node's box, and a gap after it. */
        NODE,
        /** An edge that runs down the slot's left side. */
        LANE,
        /** The same with the edge's label beside it. */
        LABEL
    }

    final Kind kind;
    final int width;

    /** Of the node or the edge. */
    final int index;

    /** The slots in the neighbouring rows that edges connect it with. */
    final List<Slot> above = new ArrayList<>();

    final List<Slot> below = new ArrayList<>();

    /** Its place in the row while rows are ordered, and its left side afterwards. */
    int x;

    Slot(Kind kind, int width, int index) {
        this.kind = kind;
        this.width = width;
        this.index = index;
    }

    boolean isNode() {
        return kind == Kind.NODE;
    }

    /** The width without a node's gap. */
    int filled() {
        return isNode() ? width - 1 : width;
    }

    List<Slot> neighbours(boolean upper) {
        return upper ? above : below;
    }

    static int width(List<Slot> row) {
        return row.stream().mapToInt(slot -> slot.width).sum();
    }
}
