package io.rondo.plan.format;

/** A reader that takes text which is not UTF-8 for Windows-1252. Its job tells the user of that guess. */
public interface GuessingReader {
    /** How many of the rows so far have such text. */
    long guessedRows();
}
