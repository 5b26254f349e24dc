package io.rondo.formats.json;

import io.rondo.formats.json.JsonObjects.Match;
import io.rondo.formats.text.ValueCache;
import io.rondo.plan.bytes.ByteScan;

/**
 * Finds the fields for the members of objects. Most objects have those of the one before, in the same order. So it keeps
 * the bytes that led up to each value, such as {@code ,"name":}, and reads them as tokens only if they differ.
 */
final class MemberOrder {
    private static final int MAX_MEMBERS = 256;
    private static final int WORDS = 3;

    /** By member: the words from the start of its lead, each with the mask that leaves the lead's part of it. */
    private final long[] leads = new long[MAX_MEMBERS * 2 * WORDS];

    /** By member: the length of its lead, or 0 if none is kept, and what the lead means. */
    private final int[] lengths = new int[MAX_MEMBERS];

    private final Match[] meanings = new Match[MAX_MEMBERS];
    private final LineTokens tokens;

    /** The {@link Match} for the bytes of a name. */
    private final ValueCache matches;

    MemberOrder(JsonObjects objects, LineTokens tokens) {
        this.tokens = tokens;
        matches = new ValueCache((bytes, start, end) -> objects.match(tokens.text()), 1);
    }

    /** Reads up to the value of an object's member with this number. Returns null after the object's end. */
    Match next(int member) {
        if (member < MAX_MEMBERS && lengths[member] > 0) {
            int lead = member * 2 * WORDS;
            if ((differences(lead, 0) | differences(lead, 1) | differences(lead, 2)) == 0) {
                tokens.at += lengths[member];
                return meanings[member];
            }
        }
        return readAndKeep(member);
    }

    private long differences(int lead, int word) {
        return (ByteScan.word(tokens.bytes, tokens.at + word * Long.BYTES) ^ leads[lead + 2 * word])
                & leads[lead + 2 * word + 1];
    }

    private Match readAndKeep(int member) {
        int start = tokens.at;
        Match match =
                tokens.nextMember(member == 0) ? (Match) matches.get(tokens.bytes, tokens.start, tokens.end) : null;
        int length = tokens.at - start;
        if (member < MAX_MEMBERS && length <= WORDS * Long.BYTES) {
            for (int word = 0; word < WORDS; word++) {
                int own = Math.max(0, length - word * Long.BYTES);
                leads[2 * (member * WORDS + word)] = ByteScan.word(tokens.bytes, start + word * Long.BYTES);
                leads[2 * (member * WORDS + word) + 1] = own >= Long.BYTES ? -1 : (1L << Byte.SIZE * own) - 1;
            }
            lengths[member] = length;
            meanings[member] = match;
        }
        return match;
    }
}
