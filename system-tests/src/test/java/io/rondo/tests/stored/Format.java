package io.rondo.tests.stored;

/** The formats of stored data, each with the commit that writes it. {@code .ci/stored-data} has the same. */
enum Format {
    NO_LEVEL("d0439ca"),
    LEVEL_1("682e9ec4"),
    LEVEL_2("18214efc"),
    LEVEL_3("a118be81"),
    LEVEL_4("09b44998"),
    LEVEL_5("361e370a4"),
    LEVEL_6("9ae17190c"),
    LEVEL_7("ab3c92929"),
    LEVEL_8("3bb9f451b");

    final String commit;

    Format(String commit) {
        this.commit = commit;
    }
}
