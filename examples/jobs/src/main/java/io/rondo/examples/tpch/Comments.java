package io.rondo.examples.tpch;

/** Searches the comments of rows. */
final class Comments {
    private Comments() {}

    /** SQL's {@code LIKE '%first%second%'}. */
    static boolean mention(String comment, String first, String second) {
        int at = comment.indexOf(first);
        return at >= 0 && comment.indexOf(second, at + first.length()) >= 0;
    }
}
